public class PricingStrategyFactory {
    public PricingStrategy create(RoomType type) {
        switch (type) {
            case QUEEN:
                return new WeekendPricing(100, 130);
            case KING:
                return new WeekendPricing(140, 180);
            case SUITE:
                return new FlatPricing(300);
            default:
                throw new IllegalArgumentException("Unknown room type: " + type);
        }
    }
}
