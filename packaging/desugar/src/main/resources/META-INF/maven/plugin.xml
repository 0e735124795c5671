<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by hand, because "mvn compile" needs it before the phase in which Maven would generate it. -->
<plugin>
  <groupId>@project.groupId@</groupId>
  <artifactId>@project.artifactId@</artifactId>
  <version>@project.version@</version>
  <goalPrefix>desugar</goalPrefix>
  <mojos>
    <mojo>
      <goal>trim-parser</goal>
      <implementation>org.tarndb.desugar.TrimParserMojo</implementation>
      <language>java</language>
      <instantiationStrategy>per-lookup</instantiationStrategy>
      <threadSafe>true</threadSafe>
      <parameters>
        <parameter>
          <name>sources</name>
          <type>java.io.File</type>
        </parameter>
      </parameters>
      <configuration>
        <sources default-value="${project.build.directory}/generated-sources/antlr4"/>
      </configuration>
    </mojo>
    <mojo>
      <goal>invalidate</goal>
      <implementation>org.tarndb.desugar.InvalidateMojo</implementation>
      <language>java</language>
      <instantiationStrategy>per-lookup</instantiationStrategy>
      <requiresDependencyResolution>compile</requiresDependencyResolution>
      <threadSafe>true</threadSafe>
      <parameters>
        <parameter>
          <name>classes</name>
          <type>java.io.File</type>
        </parameter>
        <parameter>
          <name>classpath</name>
          <type>java.util.List</type>
        </parameter>
      </parameters>
      <configuration>
        <classes default-value="${project.build.outputDirectory}"/>
        <classpath default-value="${project.compileClasspathElements}"/>
      </configuration>
    </mojo>
    <mojo>
      <goal>desugar</goal>
      <implementation>org.tarndb.desugar.DesugarMojo</implementation>
      <language>java</language>
      <instantiationStrategy>per-lookup</instantiationStrategy>
      <requiresDependencyResolution>compile</requiresDependencyResolution>
      <threadSafe>true</threadSafe>
      <parameters>
        <parameter>
          <name>classes</name>
          <type>java.io.File</type>
        </parameter>
        <parameter>
          <name>classpath</name>
          <type>java.util.List</type>
        </parameter>
        <parameter>
          <name>api</name>
          <type>java.lang.String</type>
        </parameter>
      </parameters>
      <configuration>
        <classes default-value="${project.build.outputDirectory}"/>
        <classpath default-value="${project.compileClasspathElements}"/>
      </configuration>
    </mojo>
  </mojos>
</plugin>
