<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>packed</id>
  <formats><format>tar.gz</format></formats>
  <baseDirectory>holdfast-${project.version}</baseDirectory>
  <componentDescriptors>
    <componentDescriptor>src/assembly/content.xml</componentDescriptor>
    <componentDescriptor>src/assembly/sdk.xml</componentDescriptor>
  </componentDescriptors>
</assembly>
