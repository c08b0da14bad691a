<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast-store</artifactId>
    <version>0.6.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>holdfast-protocol</artifactId>

  <name>Holdfast store/protocol</name>
  <description>The pure state machine: records, plans, guards, commands, outcomes.</description>

  <dependencies>
    <dependency>
      <groupId>com.ibm.icu</groupId>
      <artifactId>icu4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- For the times of the tests. A build without tests starts this module sooner. -->
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.holdfast</groupId>
          <artifactId>holdfast-testing</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Changes the protocol's code in every small way and demands that its own tests notice:
           ./mvnw -Ppit -pl store/protocol -am verify. Its report is target/pit-reports/index.html. -->
      <id>pit</id>
      <properties>
        <!-- PIT splits the tags of Surefire at spaces, and cannot start with the parts of an expression. -->
        <tests.excluded>thorough|long|full-only|not-for-pit</tests.excluded>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <configuration>
              <targetClasses>
                <param>dev.holdfast.*</param>
              </targetClasses>
              <threads>${tests.jvms}</threads>
              <mutationThreshold>90</mutationThreshold>
              <!-- By default, PIT rounds the score to a whole percent. With four decimal places,
                   even one mutation too few fails the build. -->
              <thresholdPrecision>4</thresholdPrecision>
              <timestampedReports>false</timestampedReports>
              <outputFormats>
                <param>HTML</param>
                <param>CSV</param>
              </outputFormats>
            </configuration>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>mutate</id>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <phase>verify</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
