#!/bin/sh
# Prints Onsite's version.
sed -n 's#.*<revision>\(.*\)</revision>.*#\1#p' "$(dirname "$0")/../pom.xml"
