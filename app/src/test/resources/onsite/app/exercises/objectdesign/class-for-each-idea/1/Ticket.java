import java.time.*;
import java.util.*;

record Ticket(Spot spot) {}
