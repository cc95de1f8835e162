import java.time.DayOfWeek;
import java.time.LocalDate;

public interface PricingStrategy {
    int nightly(LocalDate night);
}

class WeekendPricing implements PricingStrategy {
    private final int weekday;
    private final int weekend;

    WeekendPricing(int weekday, int weekend) {
        this.weekday = weekday;
        this.weekend = weekend;
    }

    @Override
    public int nightly(LocalDate night) {
        DayOfWeek day = night.getDayOfWeek();
        return day == DayOfWeek.FRIDAY || day == DayOfWeek.SATURDAY ? weekend : weekday;
    }
}

class FlatPricing implements PricingStrategy {
    private final int price;

    FlatPricing(int price) {
        this.price = price;
    }

    @Override
    public int nightly(LocalDate night) {
        return price;
    }
}
