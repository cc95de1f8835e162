/// Job queues that redeliver a job if its worker dies, in a table or with RabbitMQ.
@NullMarked
package onsite.systems.blocks.queue;

import org.jspecify.annotations.NullMarked;
