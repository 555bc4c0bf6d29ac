@echo off
rem Runs Faultline on Windows, from the top of an unpacked archive or from its bin. FAULTLINE_JAVA_OPTS adds JVM options.
setlocal
set "lib=%~dp0lib"
if not exist "%lib%" set "lib=%~dp0..\lib"
set "java=java"
if exist "%JAVA_HOME%\bin\java.exe" set "java=%JAVA_HOME%\bin\java.exe"
"%java%" -version >nul 2>&1
if errorlevel 1 (
    echo faultline: needs Java 17 or newer, and found none in JAVA_HOME or on the PATH 1>&2
    exit /b 254
)
"%java%" -XX:+UseParallelGC -XX:MaxRAMPercentage=50 -Dfile.encoding=UTF-8 -Dfaultline.program=faultline %FAULTLINE_JAVA_OPTS% -cp "%lib%\*" dev.faultline.cli.Main %*
exit /b %errorlevel%
