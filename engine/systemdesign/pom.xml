<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>onsite</groupId>
    <artifactId>onsite</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>systemdesign</artifactId>
  <properties>
    <test.tier>4</test.tier>
  </properties>
  <dependencies>
    <dependency><groupId>onsite</groupId><artifactId>exercise</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>coach</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>objectdesign</artifactId><scope>test</scope></dependency>
    <dependency><groupId>onsite</groupId><artifactId>debrief</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>rubrics</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>interviewer</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
  </dependencies>
</project>
