# Runs Maven projects that use the test kit as a user's project does. Source it from the root of the checkout,
# after ci/lib/common.sh.
# shellcheck shell=bash

build_testkit() {
    build_once testkit ./mvnw -q -B -DskipTests package -pl sim/testkit -am
}

testkit_version() {
    sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml
}

# copy_testkit REPOSITORY: copies the built jars and their POMs into a local Maven repository
copy_testkit() {
    local repository=$1 version pom artifact folder jar
    version=$(testkit_version)
    rm -rf "$repository/dev/seedlog"
    for pom in ./pom.xml $(sed -n 's|.*<module>\(.*\)</module>|\1/pom.xml|p' pom.xml); do
        artifact=$(sed -n 's|^  <artifactId>\(.*\)</artifactId>|\1|p' "$pom")
        folder=$repository/dev/seedlog/$artifact/$version
        jar=${pom%/*}/target/$artifact-$version.jar
        mkdir -p "$folder"
        cp "$pom" "$folder/$artifact-$version.pom"
        [[ ! -f $jar ]] || cp "$jar" "$folder/$artifact-$version.jar"
    done
}

# maven_with_testkit FOLDER ARGUMENT...: runs Maven with the built jars in a local repository of its own.
# Links share all other groups with the user's repository, because Maven saves no downloads in a chained repository.
maven_with_testkit() {
    local repository=$PWD/$1/target/repository folder
    rm -rf "$1/target/surefire-reports"
    copy_testkit "$repository"
    for folder in "$HOME"/.m2/repository/*; do
        [[ ! -d $folder || -e $repository/${folder##*/} ]] || ln -sf "$folder" "$repository/"
    done
    ./mvnw -B -ntp -f "$1" "-Dmaven.repo.local=$repository" "-Dseedlog.version=$(testkit_version)" "${@:2}"
}
