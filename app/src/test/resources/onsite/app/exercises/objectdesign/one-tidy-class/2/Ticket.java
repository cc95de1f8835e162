import java.time.*;
import java.util.*;

record Ticket(Size spot, Vehicle vehicle, Instant arrival) {}
