final class Spot {
    private final Size size;
    private boolean taken;

    Spot(Size size) {
        this.size = size;
    }

    Size size() {
        return size;
    }

    boolean accepts(Vehicle vehicle) {
        return !taken && size.compareTo(vehicle.size()) >= 0;
    }

    void take() {
        taken = true;
    }

    void release() {
        taken = false;
    }
}
