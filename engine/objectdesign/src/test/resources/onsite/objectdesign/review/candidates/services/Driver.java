class Driver {
    final String name;
    int block;
    boolean busy;

    Driver(String name) {
        this.name = name;
    }
}
