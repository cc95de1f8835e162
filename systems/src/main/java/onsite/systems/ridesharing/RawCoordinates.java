package onsite.systems.ridesharing;

import io.javalin.http.BadRequestResponse;
import onsite.systems.blocks.spatial.Position;
import org.jspecify.annotations.Nullable;

/// Unvalidated coordinates from a request: callers forget a number, or swap the two.
record RawCoordinates(@Nullable Double lat, @Nullable Double lon) {
    /// @param name the field's name, for the error message
    Position position(String name) {
        if (lat == null || lon == null) {
            throw new BadRequestResponse(name + " needs the numbers lat and lon.");
        }
        try {
            return new Position(lat, lon);
        } catch (IllegalArgumentException e) {
            throw new BadRequestResponse(name + " isn't on Earth: " + e.getMessage());
        }
    }
}
