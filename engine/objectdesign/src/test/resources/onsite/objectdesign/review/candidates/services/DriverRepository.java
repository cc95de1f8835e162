import java.util.Collection;
import java.util.Optional;

interface DriverRepository {
    void save(Driver driver);

    Optional<Driver> findByName(String name);

    Collection<Driver> findAll();

    long countFree();
}
