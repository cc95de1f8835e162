/// Logs ([Logging]), and the health check and metrics ([MonitoringRoutes]).
@NullMarked
package onsite.app.admin.monitoring;

import org.jspecify.annotations.NullMarked;
