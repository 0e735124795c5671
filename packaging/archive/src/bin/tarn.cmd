@echo off
rem Runs the tarn command. Requires Java 17 or later. Set TARN_JAVA_OPTS to pass options to the JVM.
setlocal DisableDelayedExpansion

set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
set options=--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow

rem Other commands take SQL as an argument, so they must not expand it more than once.
if not "%~1"=="demo" goto command
if not "%~2"=="cluster" goto command
set arguments=%*
"%java%" %options% %TARN_JAVA_OPTS% -cp "%~dp0..\lib\*" org.tarndb.cli.cluster.ClusterDemo %arguments:*cluster=%
exit /b %ERRORLEVEL%

:command
"%java%" %options% %TARN_JAVA_OPTS% -cp "%~dp0..\lib\*" org.tarndb.cli.TarnCommand %*
exit /b %ERRORLEVEL%
