<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>onsite</groupId>
    <artifactId>onsite</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>migrations</artifactId>
  <dependencies>
    <dependency><groupId>onsite</groupId><artifactId>exercise</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>catalog</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>coach</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>career</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>codebase</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>incident</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>localmodels</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>interviewer</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>onsite</groupId><artifactId>systemdesign</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>13.15.0</version></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>13.15.0</version><scope>runtime</scope></dependency>
  </dependencies>
</project>
