<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.actormesh</groupId>
    <artifactId>actormesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>actormesh-dashboard</artifactId>
  <name>Actormesh dashboard</name>
  <description>The static files of the web dashboard, which the runtime serves at /ui on a node's admin port.</description>

  <properties>
    <automatic.module.name>io.actormesh.dashboard</automatic.module.name>
    <!-- Set to true to build without the dashboard; /ui then reports that it is unavailable. The dashboard
         is also skipped if Node.js is missing, unless -Ddashboard.required is set, which fails the build. -->
    <dashboard.skip>false</dashboard.skip>
    <forbiddenapis.skip>true</forbiddenapis.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${dashboard.skip}</skip>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <condition property="node.found">
                  <and>
                    <or>
                      <available file="node" filepath="${env.PATH}"/>
                      <available file="node.exe" filepath="${env.PATH}"/>
                    </or>
                    <or>
                      <available file="npm" filepath="${env.PATH}"/>
                      <available file="npm.cmd" filepath="${env.PATH}"/>
                    </or>
                  </and>
                </condition>
                <exec if:set="node.found" executable="node" outputproperty="node.version">
                  <arg value="--version"/>
                </exec>
                <!-- The minimum version matches "engines" in package.json. -->
                <condition property="node.fits">
                  <matches string="${node.version}" pattern="^v(1[89]|[2-9][0-9]|[0-9]{3,})[.]"/>
                </condition>
                <fail unless="node.fits" if="dashboard.required"
                      message="The dashboard requires Node.js 18 or later and npm on the PATH."/>
                <echo unless:set="node.fits" level="warning"
                      message="Built without the dashboard: it requires Node.js 18 or later and npm on the PATH."/>
                <!-- build.mjs returns immediately if its inputs have not changed. -->
                <exec if:set="node.fits" executable="node" dir="${project.basedir}" failonerror="true">
                  <arg value="build.mjs"/>
                  <arg value="${project.build.outputDirectory}/io/actormesh/dashboard"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
