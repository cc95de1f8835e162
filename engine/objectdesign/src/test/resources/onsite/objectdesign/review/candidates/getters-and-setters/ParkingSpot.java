import java.time.Instant;

public class ParkingSpot {
    private Size size;
    private boolean free;
    private Vehicle reservedFor;
    private Instant reservedUntil;

    public Size getSize() {
        return size;
    }

    public void setSize(Size size) {
        this.size = size;
    }

    public boolean isFree() {
        return free;
    }

    public void setFree(boolean free) {
        this.free = free;
    }

    public Vehicle getReservedFor() {
        return reservedFor;
    }

    public void setReservedFor(Vehicle reservedFor) {
        this.reservedFor = reservedFor;
    }

    public Instant getReservedUntil() {
        return reservedUntil;
    }

    public void setReservedUntil(Instant reservedUntil) {
        this.reservedUntil = reservedUntil;
    }
}
