/// Runs a drill's shop in the program runner's sandbox. [onsite.incident.live.ShopLauncher] starts one, and
/// [onsite.incident.live.LiveShop] is the API to observe and operate it.
///
/// The sandbox has a private network. In it, a supervisor starts the servers, and simulates the load balancer, the
/// customers and the third parties. It talks to us over standard input and output, and exits when its input closes. The
/// source of both is in this module's resources: `shop` is what drills edit and candidates read, and `stage` is the
/// supervisor.
///
/// Servers print JSON lines. [onsite.incident.live.LogFiles] writes them to a folder that the sandbox can't reach, and
/// [onsite.incident.live.TelemetryAggregator] aggregates them. A drill's author controls those lines, so treat every
/// string from here as untrusted.
///
/// Time is measured in seconds of the on-call shift: 0 is the first of five healthy seconds. Each time series has one
/// element per second.
@NullMarked
package onsite.incident.live;

import org.jspecify.annotations.NullMarked;
