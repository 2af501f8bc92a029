# Runs Maven projects that use the test kit as a user's project does. Source it from the root of the checkout.
# shellcheck shell=bash

build_testkit() {
    ./mvnw -q -B -DskipTests package -pl sim/testkit -am
}

# maven_with_testkit FOLDER ARGUMENT...: runs Maven with the built jars in a local repository of its own.
# Links share all other groups with the user's repository, because Maven 3.8 cannot chain repositories.
maven_with_testkit() {
    local repository=$PWD/$1/target/repository version pom artifact folder jar
    version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
    rm -rf "$repository/dev/seedlog" "$1/target/surefire-reports"
    mkdir -p "$repository/dev"
    for folder in "$HOME"/.m2/repository/*; do
        [[ ! -d $folder || -e $repository/${folder##*/} ]] || ln -sf "$folder" "$repository/"
    done
    for pom in ./pom.xml $(sed -n 's|.*<module>\(.*\)</module>|\1/pom.xml|p' pom.xml); do
        artifact=$(sed -n 's|^  <artifactId>\(.*\)</artifactId>|\1|p' "$pom")
        folder=$repository/dev/seedlog/$artifact/$version
        jar=${pom%/*}/target/$artifact-$version.jar
        mkdir -p "$folder"
        cp "$pom" "$folder/$artifact-$version.pom"
        [[ ! -f $jar ]] || cp "$jar" "$folder/$artifact-$version.jar"
    done
    ./mvnw -B -ntp -f "$1" "-Dmaven.repo.local=$repository" "-Dseedlog.version=$version" "${@:2}"
}
