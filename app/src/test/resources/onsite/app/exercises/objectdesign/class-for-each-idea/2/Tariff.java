import java.time.*;
import java.util.*;

interface Tariff {
    long fee(Duration stay);
}
