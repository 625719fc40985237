/**
 * The HTTP port: health checks for load balancers and metrics for Prometheus. It only reads,
 * through a {@link org.orrery.server.http.NodeProbe}, and each request has a thread of its own.
 * Start reading at {@link org.orrery.server.http.HttpPort}.
 */
@NullMarked
package org.orrery.server.http;

import org.jspecify.annotations.NullMarked;
