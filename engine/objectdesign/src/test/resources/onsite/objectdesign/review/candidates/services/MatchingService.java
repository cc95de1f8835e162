import java.util.Comparator;
import java.util.Optional;

class MatchingService {
    private final DriverRepository driverRepository;

    MatchingService(DriverRepository driverRepository) {
        this.driverRepository = driverRepository;
    }

    Optional<Driver> findClosest(int block) {
        return driverRepository.findAll().stream()
                .filter(driver -> !driver.busy)
                .min(Comparator.comparingInt(driver -> Math.abs(driver.block - block)));
    }
}
