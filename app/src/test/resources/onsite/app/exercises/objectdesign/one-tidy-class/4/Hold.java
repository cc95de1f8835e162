import java.time.*;
import java.util.*;

record Hold(Size spot, Instant until) {}
