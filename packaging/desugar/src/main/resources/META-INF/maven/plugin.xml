<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by hand, because "mvn compile" needs it before the phase in which Maven would generate it. -->
<plugin>
  <groupId>@project.groupId@</groupId>
  <artifactId>@project.artifactId@</artifactId>
  <version>@project.version@</version>
  <goalPrefix>desugar</goalPrefix>
  <mojos>
    <mojo>
      <goal>desugar</goal>
      <implementation>org.tarndb.desugar.DesugarMojo</implementation>
      <language>java</language>
      <instantiationStrategy>per-lookup</instantiationStrategy>
      <threadSafe>true</threadSafe>
      <parameters>
        <parameter>
          <name>classes</name>
          <type>java.io.File</type>
        </parameter>
      </parameters>
      <configuration>
        <classes default-value="${project.build.outputDirectory}"/>
      </configuration>
    </mojo>
  </mojos>
</plugin>
