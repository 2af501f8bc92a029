<?xml version="1.0" encoding="UTF-8"?>
<!-- A project of a user. No module of the build: ci/sim/examples.sh runs it against the jars of this checkout. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>seedlog-examples</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <seedlog.version>0.1.0-SNAPSHOT</seedlog.version>
    <kafka.version>4.4.0</kafka.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <seedlog.options>"-javaagent:${settings.localRepository}/dev/seedlog/seedlog-test/${seedlog.version}/seedlog-test-${seedlog.version}.jar" -XX:+UnlockExperimentalVMOptions -XX:hashCode=2</seedlog.options>
    <!-- Short runs are faster with only the first JIT compiler. -->
    <speed.options>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC</speed.options>
    <!-- The simulated tests to run. Those with the tag "faulty" fail, and those with "kit" test Seedlog. -->
    <tags>simulated &amp; !faulty &amp; !kit</tags>
    <skipEmbedded>false</skipEmbedded>
    <tests>src/test/java</tests>
    <testClasses>target/test-classes</testClasses>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-kafka</artifactId>
    </dependency>
    <dependency>
      <!-- JUnit 6, AssertJ and Mockito. -->
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- KafkaTestUtils, without Kafka's broker. -->
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka-test</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.apache.kafka</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.seedlog</groupId>
      <artifactId>seedlog-test</artifactId>
      <version>${seedlog.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>${tests}</testSourceDirectory>
    <testOutputDirectory>${testClasses}</testOutputDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
        <executions>
          <execution>
            <!-- The embedded cluster needs no JVM option. -->
            <id>default-test</id>
            <configuration>
              <excludedGroups>simulated</excludedGroups>
              <skip>${skipEmbedded}</skip>
            </configuration>
          </execution>
          <execution>
            <id>simulated</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>${tags}</groups>
              <argLine>${seedlog.options} ${speed.options}</argLine>
              <redirectTestOutputToFile>false</redirectTestOutputToFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- With Tomcat on the class path, the other Spring examples would start it, too. -->
      <id>web</id>
      <properties>
        <tests>src/web/java</tests>
        <testClasses>target/web-classes</testClasses>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- On a common class path, Spring Boot would start JPA in all other examples. -->
      <id>jpa</id>
      <properties>
        <tests>src/jpa/java</tests>
        <testClasses>target/jpa-classes</testClasses>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-data-jpa</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-flyway</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- JaCoCo puts its own agent in front of the property argLine. The report is in target/site/jacoco. -->
      <id>coverage</id>
      <properties>
        <argLine>${seedlog.options} ${speed.options}</argLine>
        <skipEmbedded>true</skipEmbedded>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>simulated</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>with-coverage</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <groups>${tags}</groups>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
