/// Two copies of the same title are equal.
record Item(String title, Kind kind) {}
