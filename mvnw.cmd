@echo off
rem Runs the Maven that .mvn\wrapper\maven-wrapper.properties names, and downloads it on first use. If the download
rem fails, an installed Maven is used. MVNW_URL names a mirror of the archive. Windows includes curl, certutil and tar.
setlocal EnableExtensions DisableDelayedExpansion
for /f "usebackq tokens=1,* delims==" %%a in ("%~dp0.mvn\wrapper\maven-wrapper.properties") do set "_%%a=%%b"
set "_name=%_distributionUrl:*/binaries/=%"
set "_name=%_name:-bin.tar.gz=%"
if defined MVNW_URL set "_distributionUrl=%MVNW_URL%"
set "_dists=%USERPROFILE%\.m2\wrapper\dists\seedlog"
if defined MAVEN_USER_HOME set "_dists=%MAVEN_USER_HOME%\wrapper\dists\seedlog"
set "_mvn=%_dists%\%_name%\bin\mvn.cmd"

if not exist "%_mvn%" call :install
if not exist "%_mvn%" for %%m in (mvn.cmd) do set "_mvn=%%~$PATH:m"
if not exist "%_mvn%" goto no_maven
call "%_mvn%" %*
exit /b %errorlevel%

rem Unpacks next to the final directory, so that an interrupted run never leaves a partial installation.
:install
set "_work=%_dists%\%_name%.%RANDOM%"
mkdir "%_work%"
if not exist "%_work%" exit /b 1
pushd "%_work%"
call :download
popd
rmdir /s /q "%_work%"
exit /b 0

:download
curl.exe --fail --silent --location --connect-timeout 5 --max-time 300 --output archive "%_distributionUrl%"
if errorlevel 1 exit /b 1
certutil.exe -hashfile archive SHA512 >checksum
set "_verified="
for /f %%h in (checksum) do if /i "%%h"=="%_distributionSha512Sum%" set "_verified=true"
if not defined _verified goto wrong_checksum
tar.exe -xzf archive
if not errorlevel 1 move "%_name%" .. >nul
exit /b 0

:wrong_checksum
echo mvnw: "%_distributionUrl%" has the wrong checksum, and is not used 1>&2
exit /b 1

:no_maven
echo mvnw: could not download "%_distributionUrl%", and no mvn is installed. Install Maven 3.10 or newer. 1>&2
exit /b 1
