package onsite.systems.blocks.spatial;

/// A place on Earth, in degrees.
///
/// @param lat from -90 in the south to 90 in the north
/// @param lon from -180 to 180, which are the same meridian
public record Position(double lat, double lon) {
    static final double EARTH_RADIUS_METERS = 6_371_009;

    public Position {
        if (!(Math.abs(lat) <= 90 && Math.abs(lon) <= 180)) {
            throw new IllegalArgumentException("lat goes from -90 to 90, and lon from -180 to 180.");
        }
    }

    /// The great-circle distance (haversine formula).
    public double metersTo(Position other) {
        double a = Math.toRadians(lat);
        double b = Math.toRadians(other.lat);
        double north = Math.sin((b - a) / 2);
        double east = Math.sin(Math.toRadians(other.lon - lon) / 2);
        double h = north * north + Math.cos(a) * Math.cos(b) * east * east;
        return 2 * EARTH_RADIUS_METERS * Math.asin(Math.sqrt(Math.min(1, h)));
    }
}
