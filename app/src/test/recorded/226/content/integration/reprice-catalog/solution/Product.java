import java.util.Map;

record Product(String id, String name, String category, long price, String etag) {
    static Product parse(Json json) {
        return new Product(
                json.get("id").text(),
                json.get("name").text(),
                json.get("category").text(),
                json.get("price").asLong(),
                json.get("etag").text());
    }

    long discounted(int percent) {
        return (price * (100 - percent) + 50) / 100;
    }

    /** A row of a bulk request that changes only the price. */
    Map<String, Object> row(long newPrice) {
        return Map.of(
                "id", id, "etag", etag, "name", name, "category", category, "price", newPrice);
    }
}
