#!/bin/sh
# Retakes the pictures in docs/pictures: ManualPicturesTest drives Onsite in Chromium, with an empty data folder.
# It needs JDK 25 as JAVA_HOME, Maven, Python and Chromium. Look at every picture before you commit it.
#
#   scripts/pictures.sh
set -eu
cd "$(dirname "$0")/.."
taken=testing/browser/target/pictures

./onsite --version # builds it
rm -rf "$taken"
mvn -B -ntp -q -pl testing/browser -am test -Dtemplates.phase=none \
    -Dtest=ManualPicturesTest -Dsurefire.failIfNoSpecifiedTests=false -DexcludedGroups=none
mkdir -p docs/pictures
cp "$taken"/*.png docs/pictures
ls docs/pictures/*.png
