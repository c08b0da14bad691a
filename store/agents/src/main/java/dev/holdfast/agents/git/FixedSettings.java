package dev.holdfast.agents.git;

import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;

/// Replaces the settings that JGit would take from the machine and the user.
///
/// By default, JGit starts `git` to find the system's configuration. It also measures the
/// resolution of file times by writing probe files into the repository, and saves the result in the
/// user's home.
final class FixedSettings extends SystemReader.Delegate {

  private FixedSettings(SystemReader system) {
    super(system);
  }

  static void install() {
    SystemReader.setInstance(new FixedSettings(SystemReader.getInstance()));
  }

  /// Variables such as `GIT_DIR`, which git sets for its hooks, may describe another repository.
  @Override
  public String getenv(String variable) {
    return null;
  }

  @Override
  public FileBasedConfig openUserConfig(Config parent, FS fs) {
    return new Settings(fs);
  }

  @Override
  public FileBasedConfig openSystemConfig(Config parent, FS fs) {
    return new Settings(fs);
  }

  @Override
  public FileBasedConfig openJGitConfig(Config parent, FS fs) {
    return new Settings(fs);
  }

  private static final class Settings extends FileBasedConfig {
    Settings(FS fs) {
      super(null, null, fs);
    }

    @Override
    public void load() {
      // There is no file.
    }

    @Override
    public boolean isOutdated() {
      return false;
    }

    /// Two seconds is the coarsest resolution of any file system. JGit reads a younger file again
    /// at each use.
    @Override
    public String getString(String section, String subsection, String name) {
      return section.equals("filesystem") && name.equals("timestampResolution")
          ? "2 seconds"
          : super.getString(section, subsection, name);
    }
  }
}
