<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.seedlog</groupId>
    <artifactId>seedlog</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seedlog-sim-cli</artifactId>
  <name>Seedlog simulator commands</name>
  <description>The commands sim, replay, storm, workload and check. A test that uses the simulator needs none of them.</description>

  <dependencies>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-test-registry</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-sim</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The class path of bin/seedlog: an archive of loaded classes wants jars. -->
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
