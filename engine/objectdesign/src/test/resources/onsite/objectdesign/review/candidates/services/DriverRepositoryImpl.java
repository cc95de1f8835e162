import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

class DriverRepositoryImpl implements DriverRepository {
    private final Map<String, Driver> drivers = new LinkedHashMap<>();

    @Override
    public void save(Driver driver) {
        drivers.put(driver.name, driver);
    }

    @Override
    public Optional<Driver> findByName(String name) {
        return Optional.ofNullable(drivers.get(name));
    }

    @Override
    public Collection<Driver> findAll() {
        return drivers.values();
    }

    @Override
    public long countFree() {
        return drivers.values().stream().filter(driver -> !driver.busy).count();
    }
}
