<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.seedlog</groupId>
    <artifactId>seedlog</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>seedlog-histories</artifactId>
  <name>Seedlog histories</name>
  <description>Operation histories: the model, EDN in and out, and checkers. Knows nothing of core.</description>

  <dependencies>
    <dependency>
      <groupId>us.bpsm</groupId>
      <artifactId>edn-java</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-property-seeds</artifactId>
    </dependency>
  </dependencies>

</project>
