package dev.holdfast.spec;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import tla2sany.drivers.InitException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tlc2.TLCGlobals;
import tlc2.output.MP;
import tlc2.output.OutputCollector;
import tlc2.tool.liveness.LiveWorker;
import tlc2.util.BufferedRandomAccessFile;
import util.InternTable;
import util.UniqueString;

/// Resets the static fields in which a run of TLC leaves data that would affect the next run.
///
/// Loading TLC anew would do that too, but the JVM would then compile it again, which takes longer
/// than most checks. TLC sets its other static fields at the start of each run. Before you upgrade
/// TLC, look for new static fields.
final class TlcStatics {

  /// The classes that keep names in constants. TLC compares names by their identity or their
  /// number, so these names must stay in its table.
  private static final List<String> CLASSES_WITH_NAMES =
      List.of(
          "tla2sany.st.Location",
          "tla2sany.st.SyntaxTreeConstants",
          "tla2sany.parser.SyntaxTreeNode",
          "tla2sany.semantic.ASTConstants",
          "tla2sany.semantic.Generator",
          "tlc2.tool.ToolGlobals",
          "tlc2.tool.BuiltInOPs",
          "tlc2.tool.Action",
          "tlc2.value.impl.RecordValue",
          "tlc2.module.TLC");

  private final InternTable builtInNames;

  /// Must be called before the first run.
  TlcStatics() throws ReflectiveOperationException, InitException {
    SANY.frontEndInitialize(new SpecObj("", null), System.err);
    for (String name : CLASSES_WITH_NAMES) {
      Class.forName(name);
    }
    builtInNames = copy(UniqueString.internTbl);
  }

  void reset() throws ReflectiveOperationException, JMException {
    // TLC sorts names by their first use, so the names of an earlier run would change the order of
    // the search. A name also stores the position of its variable or definition.
    UniqueString.internTbl = copy(builtInNames);
    builtInNames.toMap().values().forEach(name -> name.setLoc(-1));

    // TLC prints each warning only once, and only one counterexample to liveness.
    Object printer = field(MP.class, "instance").get(null);
    ((util.Set) field(MP.class, "warningHistory").get(printer)).clear();
    field(LiveWorker.class, "errFoundByThread").set(null, -1);

    // TLC keeps the buffers of closed files for other files. Buffers from an earlier run corrupt
    // the graph of a liveness check.
    field(BufferedRandomAccessFile.class, "numAvailBuffs").set(null, 0);

    TLCGlobals.mainChecker = null;
    TLCGlobals.simulator = null;
    OutputCollector.setTrace(new ArrayList<>());
    OutputCollector.setInitialState(null);
    ((List<?>) field(OutputCollector.class, "allMessages").get(null)).clear();
    removeBeans();
  }

  /// TLC registers beans and leaves them, so that the next run could not register its own.
  private static void removeBeans() throws JMException {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    for (ObjectName bean : server.queryNames(new ObjectName("tlc2.*:*"), null)) {
      server.unregisterMBean(bean);
    }
  }

  private static InternTable copy(InternTable table) throws ReflectiveOperationException {
    InternTable copy = new InternTable(1);
    for (Field field : InternTable.class.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        Object value = field.get(table);
        field.set(copy, value instanceof Object[] slots ? slots.clone() : value);
      }
    }
    return copy;
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
