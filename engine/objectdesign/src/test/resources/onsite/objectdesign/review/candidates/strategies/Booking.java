public record Booking(String guest, RoomType type, Stay stay) {}
