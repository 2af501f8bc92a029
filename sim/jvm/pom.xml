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

  <artifactId>seedlog-sim-jvm</artifactId>
  <name>Seedlog simulated JVM</name>
  <description>Runs ordinary Java programs, with their threads and sockets, as processes of the simulated world.</description>

  <dependencies>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-net-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
    </dependency>
  </dependencies>

</project>
