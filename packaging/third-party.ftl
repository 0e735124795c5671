This distribution of Tarn contains all or part of the libraries listed below.

The directory that is named after a library's artifact contains its license and notices. A library without such files
is under the Apache License 2.0, whose text is in Tarn's own LICENSE file. Where a library offers a choice, Tarn uses
it under the license in its directory. The directory "snowball" covers the stemmers and the stop word lists, and
"unicode" covers the table of character properties.

<#list dependencyMap as entry>
<#assign library = entry.getKey()>
${library.groupId}:${library.artifactId}:${library.version} (${entry.getValue()?join("; ")})
</#list>
