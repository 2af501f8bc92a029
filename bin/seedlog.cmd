@echo off
rem Launches Seedlog on Windows, for development and testing. "seedlog --help" lists the commands.
rem In a checkout, the script builds on first use and after source changes. In a release, it runs the jars in lib.
rem
rem   JAVA_HOME        the JDK to use; defaults to the java in PATH
rem   SEEDLOG_OPTS     JVM options, which override the launcher's defaults
rem   KAFKA_HEAP_OPTS  the same, for compatibility with Kafka; "start" also reads KAFKA_OPTS
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0..") do set "_root=%%~fd"
set "_java=java.exe"
if defined JAVA_HOME set "_java=%JAVA_HOME%\bin\java.exe"
rem Java 24 and older reject this option.
"%_java%" -XX:+UseCompactObjectHeaders -version <nul >nul 2>&1
if errorlevel 1 goto no_java

set _options="@%_root%\bin\lib\jvm.options" "-Dseedlog.launcher=%~0"
if exist "%_root%\pom.xml" goto checkout

set "_node_jars=%_root%\lib\*"
set "_sim_jars=%_root%\lib\sim\*"
pushd "%_root%"
for /d %%d in (lib\*) do call :add_module "%%~nxd" "%%d"
popd
goto run

:checkout
set "_node_jars=%_root%\net-real\cli\target\lib\*;%_root%\net-real\cli\target\*"
set "_sim_jars=%_root%\sim\cli\target\lib\*;%_root%\sim\cli\target\*"
set "_stamp=%_root%\sim\cli\target\.built"
"%_java%" -cp "%_node_jars%" dev.seedlog.cli.main.BuildCheck "%_root%" "%_stamp%" <nul >nul 2>&1
if errorlevel 1 call :build
if not exist "%_stamp%" goto build_failed
pushd "%_root%"
for /d %%d in (net-real\*) do call :add_module "%%~nxd" "%%d\target\lib"
popd

:run
set _main=-cp "%_node_jars%;%_sim_jars%" dev.seedlog.sim.cli.SimMain
set _tuning=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m
for %%c in (cluster workload check) do if "%~1"=="%%c" set "_tuning="
if "%~1"=="test-cluster" set _tuning="@%_root%\bin\lib\test-cluster.options"
if not "%~1"=="start" goto launch
set _main=-cp "%_node_jars%" dev.seedlog.cli.main.Main
set _tuning=-XX:+ExitOnOutOfMemoryError -XX:MaxGCPauseMillis=20 %KAFKA_OPTS%

:launch
"%_java%" %_options% %_tuning% %KAFKA_HEAP_OPTS% %SEEDLOG_OPTS% %_main% %*
exit /b %errorlevel%

rem An optional module NAME is loaded on first use, from the directory in the property seedlog.NAME.path.
:add_module
if exist "%_root%\%~2" set _options=%_options% "-Dseedlog.%~1.path=%_root%\%~2"
exit /b 0

:build
echo seedlog: building (once, and after each change) 1>&2
pushd "%_root%"
if not exist sim\cli\target mkdir sim\cli\target
if exist "%_stamp%" del "%_stamp%"
echo started>"%_stamp%.started"
set "_projects=."
call :add_project sim cli
for /d %%d in (net-real\*) do call :add_project net-real %%~nxd
call .\mvnw.cmd -q -B "-Plauncher,-lint" package -pl "%_projects%" -am <nul 1>&2
if not errorlevel 1 move /y "%_stamp%.started" "%_stamp%" >nul
popd
exit /b 0

rem Maven only adds to target\lib, which would keep the earlier version of an upgraded library.
:add_project
if not exist %1\%2\pom.xml exit /b 0
if exist %1\%2\target\lib rmdir /s /q %1\%2\target\lib
set "_projects=%_projects%,%1/%2"
exit /b 0

:no_java
echo seedlog: "%_java%" is missing or too old; install a JDK 25 or newer, or set JAVA_HOME to one 1>&2
exit /b 2

:build_failed
echo seedlog: the build failed. If a node is running, stop it first: Windows cannot replace jars that are in use. 1>&2
exit /b 5
