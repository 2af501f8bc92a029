<?xml version="1.0" encoding="UTF-8"?>
<!-- It has no parent, because importing it would also import the parent's versions of other libraries.
     ci/packaging/release deploys it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.seedlog</groupId>
  <artifactId>seedlog-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Seedlog bill of materials</name>
  <description>The versions of Seedlog's artifacts.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-histories</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-net-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-net-real</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-plugins</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-sim-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-sim-jvm</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.seedlog</groupId>
        <artifactId>seedlog-test</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
    </plugins>
  </build>
</project>
