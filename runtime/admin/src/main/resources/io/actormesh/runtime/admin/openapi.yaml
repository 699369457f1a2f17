# The OpenAPI document of the admin API, served at /mesh/v1/openapi.json.
# AdminApiTest verifies it against the routes and their responses, and generates docs/reference/admin-api.md from the tags,
# summaries and descriptions.
openapi: 3.1.0
info: {title: Actormesh admin API, version: '1', description: Inspects and manages the whole mesh through the admin port of any
    node.}
tags:
- name: Probes and metrics
- name: Nodes
  description: |
    In the list of nodes, `state` is the state that the node last reported, and `since` is the time of that change on the node's clock.
    `unreachableFor` lists the members whose heartbeats the node does not answer, and `lostBy` lists the callers that agree that they have
    lost their links to it. `member` is the node's status in the cluster, or `guest` if it cannot join because the mesh has no majority.
    The members list a guest in place of an unreachable member with the same address, and a guest lists all nodes as `guest`.
- name: Services
- name: Traffic and diagnostics
  description: |
    `failed` and `failuresPerSecond` include application errors (`StatusReply.error`), and `rejected` and `rejectedPerSecond` count only
    those. The p50 and p99 latencies have a relative error of at most 1/8.

    A tap reports each call with its outcome, endpoint, attempts, durations, trace ID and baggage. The values of `Authorization`,
    `Proxy-Authorization`, `Cookie`, `X-API-Key`, `X-Mesh-Explain` and `Mesh-Fault-Authorization` are redacted. The calling node applies
    the filters, limits the rate, and counts the omitted calls in records such as `{"node":"b","dropped":1280}`. A tap ends within a second
    after its token is revoked, and within seconds after its client disconnects. While no tap is open, a call costs one volatile read.
- name: Policies
  description: |
    A change returns 202 if not all nodes have applied it within `wait`, and 412 if `If-Match` is not the current revision.
- name: Entities
- name: Consumers
  description: |
    With a `sequenceNumber`, `retry` and `skip` return 409 if the key is not failing at that event. `skip` and `redeliver` return 400 for
    the consumer of a workflow.

    The lists of consumers and workflows stop counting after 1.5 seconds. `lowerBounds` is then true, and meshctl prints `120000+`. The node
    completes the count in the background, and caches a count of more than 10,000 rows for 50 times its duration. `warnings` names the
    counts that are lower bounds or more than 10 seconds old.
- name: Workflows
  description: |
    An unknown workflow or instance returns 404. A change returns 409 if the instance is no longer at the given `step` or `failedAt`.
- name: Lanes
  description: |
    `{name}` is a consumer or subscription, or else a workflow, that a node runs. With a `revision`, a change returns 409 if the limits have
    changed since. A lane's `status` is `paused` (also if its owner is), `saturated` (jobs wait at its concurrency limit), `active`,
    `retrying` (all jobs wait for scheduled retries) or `idle`.
- name: Pekko Management
  description: |
    The read-only cluster routes of Pekko Management are available for existing tools.
paths:
  /health/startup:
    get:
      tags: [Probes and metrics]
      summary: Check whether the node has started (startup probe)
      responses:
        '200':
          description: The node has started.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '503':
          description: The node is still starting.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        default: {$ref: '#/components/responses/Problem'}
  /health/live:
    get:
      tags: [Probes and metrics]
      summary: Check whether the process is alive (liveness probe)
      description: Returns 503 if stuck functions have taken all threads of a service.
      responses:
        '200':
          description: The process is alive.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '503':
          description: Stuck functions have taken all threads of a service. The body lists the reasons.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        default: {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      tags: [Probes and metrics]
      summary: Check whether the node is ready for traffic (readiness probe)
      description: Returns 503 with the reasons if it is not.
      responses:
        '200':
          description: The node is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '503':
          description: The node is not ready. The body lists the reasons.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      tags: [Probes and metrics]
      summary: Get the node's Prometheus metrics
      responses:
        '200':
          description: The metrics in Prometheus text format, or in OpenMetrics format if the Accept header requests it.
          content:
            text/plain:
              schema: {type: string}
  /mesh/v1/openapi.json:
    get:
      tags: [Probes and metrics]
      summary: Get the OpenAPI document of this API
      responses:
        '200':
          description: The OpenAPI document.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/nodes:
    get:
      tags: [Nodes]
      summary: List the nodes with their state, links and warnings
      description: The warnings include services that are unusually slow on a node.
      parameters:
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The nodes with their links and warnings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Nodes'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/nodes/{name}/drain:
    post:
      tags: [Nodes]
      summary: Drain a node so that it completes its calls, leaves the mesh and stops
      description: Returns 202 when the drain has started, or 409 if the node is already leaving or its name is ambiguous (use the
        address). After 504, the node has not responded within 3 s but may be draining.
      parameters:
      - {$ref: '#/components/parameters/Node'}
      responses:
        '202':
          description: The node has started draining.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Draining'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/nodes/{name}/weight:
    post:
      tags: [Nodes]
      summary: Set the traffic weight of a service on a node
      parameters:
      - {$ref: '#/components/parameters/Node'}
      - name: service
        in: query
        description: The name of a service that the node hosts.
        schema: {type: string}
        required: true
      - name: weight
        in: query
        description: The new weight. The normal weight is 1. With weight 0, the node receives calls only if no other instance is
          available.
        schema: {type: integer, minimum: 0}
        required: true
      responses:
        '200':
          description: All reachable nodes use the new weight.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Weight'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/nodes/lost:
    post:
      tags: [Nodes]
      summary: Declare nodes permanently lost, so that a mesh without a majority resumes
      description: If one of them still runs, singletons and entities run twice. Requires `confirm=true` or `dryRun=true`. Returns
        202 when the removal has started, or 409 if a condition of `meshctl lost` is not met. After 504, it may have taken effect.
      parameters:
      - name: nodes
        in: query
        description: The comma-separated names or addresses of the nodes.
        schema: {type: string}
        required: true
      - name: confirm
        in: query
        description: Confirms that the processes of the nodes have stopped. Either this parameter or dryRun must be true.
        schema: {type: boolean}
      - {$ref: '#/components/parameters/DryRun'}
      responses:
        '200':
          description: The dry run has succeeded, and nothing was changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LostNodes'}
        '202':
          description: The mesh is removing the nodes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LostNodes'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/services:
    get:
      tags: [Services]
      summary: List the services of the mesh
      responses:
        '200':
          description: The services with their instance counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Services'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/services/{name}:
    get:
      tags: [Services]
      summary: Get a service with its endpoints and statistics
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The service with its endpoints and statistics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Service'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/services/{name}/explain:
    get:
      tags: [Services]
      summary: Explain how this node would route a call
      description: Also accepts `header:<name>` and `argument:<field>`.
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: operation
        in: query
        description: The name of the operation.
        schema: {type: string}
      - name: caller
        in: query
        description: The calling service or node.
        schema: {type: string}
      - name: identity
        in: query
        description: The authenticated identity.
        schema: {type: string}
      - name: session
        in: query
        description: The session of the call.
        schema: {type: string}
      - name: entity-key
        in: query
        description: The entity key, for a keyed service whose messages do not contain it.
        schema: {type: string}
      - name: attributes
        in: query
        description: Additional call attributes, named header:<name> or argument:<field>.
        style: form
        explode: true
        schema:
          type: object
          additionalProperties: {type: string}
      responses:
        '200':
          description: The routing decision and its reasons.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Explanation'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/routes/explain:
    get:
      tags: [Services]
      summary: Explain which route of this node's ingress a request would match
      description: Also accepts `header:<name>`.
      parameters:
      - {name: url, in: query, description: The path or the URL of the request., schema: {type: string, default: /}}
      - {name: method, in: query, description: The HTTP method., schema: {type: string, default: GET}}
      - name: headers
        in: query
        description: The request headers, named header:<name>.
        style: form
        explode: true
        schema:
          type: object
          additionalProperties: {type: string}
      responses:
        '200':
          description: The route and its action.
          content:
            application/json:
              schema:
                type: object
                required: [action]
                properties:
                  route: {type: string, description: The name of the route. It is absent if no route matches.}
                  setting: {type: string, description: The configuration path of a proxy route.}
                  action: {type: string, description: What the ingress would do with the request.}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/services/{name}/keys:
    get:
      tags: [Services]
      summary: Get the partition placement of a keyed service
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - {name: key, in: query, description: A key to locate., schema: {type: string}}
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The partitions of each node.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Keys'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/services/{name}/mirrored:
    get:
      tags: [Services]
      summary: List the calls whose outcome differed from that of the mirrored call
      description: The differences require the `write` role.
      parameters:
      - {$ref: '#/components/parameters/Service'}
      responses:
        '200':
          description: The calls with differing outcomes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Mirrored'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/entities/{name}/keys:
    get:
      tags: [Entities]
      summary: List the keys that have stored data
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: after
        in: query
        description: The last key of the previous page.
        schema: {type: string}
      - name: limit
        in: query
        description: The maximum number of results, from 1 to 500. The default is 100.
        schema: {type: integer}
      responses:
        '200':
          description: One page of keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityKeys'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/events:
    get:
      tags: [Entities]
      summary: Show the events of a key
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      - name: from
        in: query
        description: The first sequence number. The default is 1.
        schema: {type: integer}
      - name: limit
        in: query
        description: The maximum number of results, from 1 to 500. The default is 100.
        schema: {type: integer}
      responses:
        '200':
          description: One page of events.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityEvents'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/reminders:
    get:
      tags: [Entities]
      summary: List reminders in order of due time
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key. Without it, the reminders of all keys are listed.
        schema: {type: string}
      - name: limit
        in: query
        description: The maximum number of results, from 1 to 500. The default is 100.
        schema: {type: integer}
      responses:
        '200':
          description: The reminders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityReminders'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/passivate:
    post:
      tags: [Entities]
      summary: Stop the actor of a key and keep its data
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The actor has stopped.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/release-keys:
    post:
      tags: [Entities]
      summary: Delete an entity's idempotency keys whose outcome is unknown
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The keys were deleted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/verify:
    post:
      tags: [Entities]
      summary: Compare snapshots with their events for up to 2 seconds, and discard the wrong ones
      description: Repeat the request with the `cursor` of its response until that is empty.
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key. Without it, all entities are verified.
        schema: {type: string}
      - name: cursor
        in: query
        description: The cursor of the previous response.
        schema: {type: string}
      responses:
        '200':
          description: The progress since the previous response.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VerificationPage'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/erase:
    post:
      tags: [Entities]
      summary: Stop the actor of a key and delete its events, snapshots, state and reminders
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The data is deleted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/entities/{name}/cancel-reminder:
    post:
      tags: [Entities]
      summary: Cancel a reminder
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      - name: reminder
        in: query
        description: The name of the reminder.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The reminder no longer exists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntityChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers:
    get:
      tags: [Consumers]
      summary: List the event consumers with their backlog
      responses:
        '200':
          description: The registered consumers, including views and topic subscriptions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Consumers'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/consumers/{name}:
    get:
      tags: [Consumers]
      summary: Show a consumer and its failing keys
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      - name: after
        in: query
        description: The value of next in the previous page.
        schema: {type: string}
      - name: limit
        in: query
        description: The maximum number of failing keys, from 1 to 500. The default is 100.
        schema: {type: integer}
      responses:
        '200':
          description: The consumer with one page of its failing keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerDetails'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/retry:
    post:
      tags: [Consumers]
      summary: Retry failing keys without waiting for their backoff
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      - name: key
        in: query
        description: The failing key. Either key or all is required.
        schema: {type: string}
      - name: all
        in: query
        description: Set to true to retry all failing keys.
        schema: {type: boolean}
      - name: sequenceNumber
        in: query
        description: The event that the caller saw. The status is 409 if the key is not failing at this event.
        schema: {type: integer}
      responses:
        '200':
          description: The keys are due for delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerRetry'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/skip:
    post:
      tags: [Consumers]
      summary: Skip the failed event of a key
      description: '`sequenceNumber=all` discards all of its pending events.'
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      - name: key
        in: query
        description: The failing key.
        schema: {type: string}
        required: true
      - name: sequenceNumber
        in: query
        description: The sequence number of the failed event, or all. The status is 409 if the key is not failing at this event.
        schema: {type: string, pattern: '^([0-9]+|all)$'}
        required: true
      responses:
        '200':
          description: The event was skipped.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerSkip'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/pause:
    post:
      tags: [Consumers]
      summary: Pause a consumer on all nodes
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      responses:
        '200':
          description: The change was applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/resume:
    post:
      tags: [Consumers]
      summary: Resume a paused consumer
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      responses:
        '200':
          description: The change was applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/redeliver:
    post:
      tags: [Consumers]
      summary: Make the events of a key pending again for a paused consumer
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      - name: sequenceNumber
        in: query
        description: The first sequence number, which must be 1 for a view.
        schema: {type: integer}
        required: true
      responses:
        '200':
          description: The change was applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/reevaluate:
    post:
      tags: [Consumers]
      summary: Retry a failing key and run its last rejected call again
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      - name: key
        in: query
        description: The key.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The change was applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/consumers/{name}/retire:
    post:
      tags: [Consumers]
      summary: Delete a consumer that no node runs, and discard its backlog
      description: Returns 409 if a node still runs it.
      parameters:
      - {$ref: '#/components/parameters/Consumer'}
      responses:
        '200':
          description: The consumer was deleted. The status is 409 instead if a node still runs it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsumerRetirement'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows:
    get:
      tags: [Workflows]
      summary: List the workflows with their numbers of running, stuck and failed instances
      responses:
        '200':
          description: The workflows.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Workflows'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/workflows/{name}:
    get:
      tags: [Workflows]
      summary: List the running instances of a workflow
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - name: stuck
        in: query
        description: Set to true to list only the stuck instances.
        schema: {type: boolean}
      - name: after
        in: query
        description: The value of next in the previous page.
        schema: {type: string}
      - name: limit
        in: query
        description: The maximum number of instances, from 1 to 500. The default is 100.
        schema: {type: integer}
      responses:
        '200':
          description: One page of instances, ordered by ID.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowInstances'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/instance:
    get:
      tags: [Workflows]
      summary: Show a running or finished instance with its history and state
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - name: id
        in: query
        description: The instance's ID.
        schema: {type: string}
        required: true
      responses:
        '200':
          description: The instance. The status is 404 instead if it does not exist.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowInstanceDetails'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/retry:
    post:
      tags: [Workflows]
      summary: Retry a failed instance or a failing step immediately
      description: Returns 409 for any other instance.
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - name: id
        in: query
        description: The instance's ID.
        schema: {type: string}
        required: true
      - name: step
        in: query
        description: The task that the caller saw. The status is 409 if the instance is at another one.
        schema: {type: string}
      - name: failedAt
        in: query
        description: The time of the failure that the caller saw in the list of failed instances. The status is 409 if the instance is no longer at that failure.
        schema: {type: string, format: date-time}
      responses:
        '200':
          description: The step is due. The status is 409 instead if it is not failing.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/cancel:
    post:
      tags: [Workflows]
      summary: Cancel an instance, so that its successful steps are compensated
      description: Returns 409 if it has completed or stays failed.
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - name: id
        in: query
        description: The instance's ID.
        schema: {type: string}
        required: true
      - name: reason
        in: query
        description: The reason, which the instance stores.
        schema: {type: string}
      - name: step
        in: query
        description: The task that the caller saw. The status is 409 if the instance is at another one.
        schema: {type: string}
      responses:
        '200':
          description: The cancellation is stored. The status is 409 instead if the instance has completed or stays failed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/resolve:
    post:
      tags: [Workflows]
      summary: Declare the outcome of the current step of an instance
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - name: id
        in: query
        description: The instance's ID.
        schema: {type: string}
        required: true
      - name: step
        in: query
        description: The name of the current step. The prefix `undo:` names its compensation.
        schema: {type: string}
        required: true
      - name: outcome
        in: query
        description: The outcome. A compensation can only be declared succeeded.
        schema: {type: string, enum: [succeeded, rejected]}
        required: true
      - name: reason
        in: query
        description: The reason, which the instance stores.
        schema: {type: string}
      responses:
        '200':
          description: The outcome is stored. The status is 409 instead if the instance is not at this step.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WorkflowChange'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/failed:
    get:
      tags: [Workflows]
      summary: List the failed instances of a workflow
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - {name: lane, in: query, description: 'The lane. The default is all lanes.', schema: {type: string}}
      - {name: after, in: query, description: 'The value of next in the previous page.', schema: {type: string}}
      - {name: limit, in: query, description: 'The page size, from 1 to 500. The default is 100.', schema: {type: integer}}
      responses:
        '200':
          description: One page of instances, oldest failure first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FailedInstances'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/workflows/{name}/failed/retry:
    post:
      tags: [Workflows]
      summary: Retry the failed instances of one lane or of all lanes
      description: The retry continues in the background, and includes each instance once. With the `revision` of a list, later
        failures are omitted.
      parameters:
      - {$ref: '#/components/parameters/Workflow'}
      - {name: lane, in: query, description: 'The lane.', schema: {type: string}}
      - {name: all, in: query, description: 'Set to true instead of naming a lane.', schema: {type: boolean}}
      - {name: revision, in: query, description: 'The revision of the list that the caller saw. Later failures are not retried.', schema: {type: string}}
      responses:
        '200':
          description: The retry is stored, and continues in the background.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkRetry'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/lanes/{name}:
    get:
      tags: [Lanes]
      summary: List the lanes of a workflow or consumer
      parameters:
      - {$ref: '#/components/parameters/LaneOwner'}
      - {name: lane, in: query, description: 'The only lane to return, even if it is idle.', schema: {type: string}}
      - {name: after, in: query, description: 'The value of next in the previous page.', schema: {type: string}}
      - {name: limit, in: query, description: 'The page size, from 1 to 500. The default is 100.', schema: {type: integer}}
      responses:
        '200':
          description: One page of lanes, ordered by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lanes'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/lanes/{name}/limit:
    post:
      tags: [Lanes]
      summary: Replace the limits of a lane
      parameters:
      - {$ref: '#/components/parameters/LaneOwner'}
      - {name: lane, in: query, description: 'The name of the lane.', schema: {type: string}, required: true}
      - {name: revision, in: query, description: 'The revision of the lane that the client has read. The status is 409 if the limits have changed since.', schema: {type: string}}
      - {name: concurrency, in: query, description: 'The maximum number of attempts in flight, from 1 to 1024.', schema: {type: integer}, required: true}
      - {name: permits, in: query, description: 'The maximum number of attempts per period. The default is no rate limit.', schema: {type: integer}}
      - {name: periodMs, in: query, description: 'The period. The default is 1000.', schema: {type: integer}}
      - {name: burst, in: query, description: 'The number of attempts that can start at once. The default is 1.', schema: {type: integer}}
      responses:
        '200':
          description: The changed lane.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lane'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/lanes/{name}/reset:
    post:
      tags: [Lanes]
      summary: Restore the declared limits of a lane
      parameters:
      - {$ref: '#/components/parameters/LaneOwner'}
      - {name: lane, in: query, description: 'The name of the lane.', schema: {type: string}, required: true}
      - {name: revision, in: query, description: 'The revision of the lane that the client has read. The status is 409 if the limits have changed since.', schema: {type: string}}
      responses:
        '200':
          description: The changed lane.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lane'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/lanes/{name}/pause:
    post:
      tags: [Lanes]
      summary: Pause a lane
      parameters:
      - {$ref: '#/components/parameters/LaneOwner'}
      - {name: lane, in: query, description: 'The name of the lane.', schema: {type: string}, required: true}
      responses:
        '200':
          description: The changed lane.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lane'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/lanes/{name}/resume:
    post:
      tags: [Lanes]
      summary: Resume a lane
      parameters:
      - {$ref: '#/components/parameters/LaneOwner'}
      - {name: lane, in: query, description: 'The name of the lane.', schema: {type: string}, required: true}
      responses:
        '200':
          description: The changed lane.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lane'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/graph:
    get:
      tags: [Traffic and diagnostics]
      summary: Get the call graph with call rates and failures
      parameters:
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The call graph.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Graph'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/top:
    get:
      tags: [Traffic and diagnostics]
      summary: Get call statistics by service and node, busiest first
      parameters:
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The call statistics by service and node.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Top'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/traffic:
    get:
      tags: [Traffic and diagnostics]
      summary: Get call statistics by service and caller
      parameters:
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: The call statistics by service and caller.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Traffic'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/traffic/history:
    get:
      tags: [Traffic and diagnostics]
      summary: Get the calls of the last five minutes in intervals of 5 s
      parameters:
      - name: service
        in: query
        description: The called service. By default, the calls to all services are included.
        schema: {type: string}
      responses:
        '200':
          description: The calls that the current members have made.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TrafficHistory'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/timeline:
    get:
      tags: [Nodes]
      summary: List the state changes of nodes that this node has observed
      responses:
        '200':
          description: The state changes that this node has observed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/failures:
    get:
      tags: [Traffic and diagnostics]
      summary: Count the failed calls of all nodes, and list a sample of them
      description: The counts cover the last 15 minutes and the time since each node started. The sample has up to 60 calls per
        node, whose messages require the `write` role.
      parameters:
      - {name: service, in: query, schema: {type: string}, description: Includes only the calls to this service.}
      - {name: trace, in: query, schema: {type: string}, description: Lists only the calls with this trace ID.}
      responses:
        '200':
          description: The failed calls.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Failures'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/check:
    get:
      tags: [Traffic and diagnostics]
      summary: Check the whole mesh for problems (takes at least one second)
      description: Entity keys require the `write` role.
      responses:
        '200':
          description: The findings of the check.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Check'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/tap:
    get:
      tags: [Traffic and diagnostics]
      summary: Stream completed calls until the client disconnects
      description: 'Each call is a line of JSON, or a server-sent event with `Accept: text/event-stream`. The baggage, the user,
        the entity key and the bodies require the `write` role.'
      parameters:
      - name: service
        in: query
        description: Include only calls to this service.
        schema: {type: string}
      - name: operation
        in: query
        description: Include only calls to this operation.
        schema: {type: string}
      - name: caller
        in: query
        description: Include only calls made by this service or node.
        schema: {type: string}
      - name: outcome
        in: query
        description: 'Include only calls with this outcome: OK, failed, or a failure code.'
        schema: {type: string}
      - name: node
        in: query
        description: Include only calls made on the named node.
        schema: {type: string}
      - name: bodies
        in: query
        description: Whether to include the first 1,000 characters of each request and reply. Only nodes with admin.tap-bodies
          enabled report them.
        schema: {type: boolean}
      responses:
        '200':
          description: One line of JSON per call, or one server-sent event per call if the request accepts text/event-stream.
            Empty lines and comments keep the connection alive.
          content:
            application/x-ndjson:
              schema: {$ref: '#/components/schemas/TappedCall'}
            text/event-stream:
              schema: {$ref: '#/components/schemas/TappedCall'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/policies:
    get:
      tags: [Policies]
      summary: List the policies that were set at runtime
      responses:
        '200':
          description: The current revision of each policy.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Policies'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/policies/{name}:
    get:
      tags: [Policies]
      summary: Get the effective settings of a service with the origin of each value
      parameters:
      - {$ref: '#/components/parameters/Service'}
      responses:
        '200':
          description: The effective settings and the current revision.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Policy'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [Policies]
      summary: Replace the runtime settings of a policy
      parameters:
      - {$ref: '#/components/parameters/Policy'}
      - {$ref: '#/components/parameters/DryRun'}
      - {$ref: '#/components/parameters/Wait'}
      - {$ref: '#/components/parameters/IfMatch'}
      - {$ref: '#/components/parameters/Author'}
      requestBody:
        description: The settings, with the same structure as actormesh.services.<name> in the configuration file.
        required: true
        content:
          application/hocon:
            schema: {type: string}
          application/json:
            schema: {type: string}
          application/yaml:
            schema: {type: string}
      responses:
        '200':
          description: The change was applied on all nodes. For a dry run, the body is the preview.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/Applied'}
                - {$ref: '#/components/schemas/Preview'}
        '202': {$ref: '#/components/responses/Late'}
        '422':
          description: The dry run found that the change is invalid.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Preview'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
    patch:
      tags: [Policies]
      summary: Merge settings into the runtime settings of a policy (null deletes a key)
      parameters:
      - {$ref: '#/components/parameters/Policy'}
      - {$ref: '#/components/parameters/DryRun'}
      - {$ref: '#/components/parameters/Wait'}
      - {$ref: '#/components/parameters/IfMatch'}
      - {$ref: '#/components/parameters/Author'}
      requestBody:
        description: The settings, with the same structure as actormesh.services.<name> in the configuration file.
        required: true
        content:
          application/hocon:
            schema: {type: string}
          application/json:
            schema: {type: string}
          application/yaml:
            schema: {type: string}
      responses:
        '200':
          description: The change was applied on all nodes. For a dry run, the body is the preview.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/Applied'}
                - {$ref: '#/components/schemas/Preview'}
        '202': {$ref: '#/components/responses/Late'}
        '422':
          description: The dry run found that the change is invalid.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Preview'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
    delete:
      tags: [Policies]
      summary: Delete the runtime settings of a policy
      parameters:
      - {$ref: '#/components/parameters/Policy'}
      - {$ref: '#/components/parameters/DryRun'}
      - {$ref: '#/components/parameters/Wait'}
      - {$ref: '#/components/parameters/IfMatch'}
      - {$ref: '#/components/parameters/Author'}
      responses:
        '200':
          description: The runtime settings were deleted on all nodes. For a dry run, the body is the preview.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/Applied'}
                - {$ref: '#/components/schemas/Preview'}
        '202': {$ref: '#/components/responses/Late'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /mesh/v1/policies/{name}/history:
    get:
      tags: [Policies]
      summary: List the revisions of a policy
      parameters:
      - {$ref: '#/components/parameters/Policy'}
      responses:
        '200':
          description: The stored revisions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/History'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/policies/{name}/differences:
    get:
      tags: [Policies]
      summary: List the configured settings of a service that differ between its hosts
      parameters:
      - {$ref: '#/components/parameters/Service'}
      - {$ref: '#/components/parameters/Scope'}
      responses:
        '200':
          description: Each value of the settings that differ.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Differences'}
        default: {$ref: '#/components/responses/Problem'}
  /mesh/v1/policies/{name}/rollback:
    post:
      tags: [Policies]
      summary: Restore an earlier revision of a policy, or the configuration files with revision 0
      parameters:
      - {$ref: '#/components/parameters/Policy'}
      - name: revision
        in: query
        description: A revision number from the policy's history, or 0 for the configuration files.
        schema: {type: integer}
        required: true
      - {$ref: '#/components/parameters/DryRun'}
      - {$ref: '#/components/parameters/Wait'}
      - {$ref: '#/components/parameters/IfMatch'}
      - {$ref: '#/components/parameters/Author'}
      responses:
        '200':
          description: The rollback was applied on all nodes. For a dry run, the body is the preview.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/Applied'}
                - {$ref: '#/components/schemas/Preview'}
        '202': {$ref: '#/components/responses/Late'}
        default: {$ref: '#/components/responses/Problem'}
      security:
      - token: []
  /cluster/members:
    get:
      tags: [Pekko Management]
      summary: List the cluster members as reported by Pekko Management
      responses:
        '200':
          description: The cluster members.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/members/{address}:
    get:
      tags: [Pekko Management]
      summary: Get one cluster member
      parameters:
      - name: address
        in: path
        required: true
        description: The member's address, as system@host:port.
        schema: {type: string}
      responses:
        '200':
          description: The cluster member.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/domain-events:
    get:
      tags: [Pekko Management]
      summary: Stream cluster domain events
      parameters:
      - name: type
        in: query
        description: Include only events of this type, such as MemberEvent. The parameter may be repeated.
        schema: {type: string}
      responses:
        '200':
          description: An unbounded stream of server-sent events.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/shards/{region}:
    get:
      tags: [Pekko Management]
      summary: List the shards of a region on this node, for applications that use Cluster Sharding directly
      parameters:
      - name: region
        in: path
        required: true
        description: The entity type name of the shard region.
        schema: {type: string}
      responses:
        '200':
          description: The shards of the region.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: 'An admin token with a role that permits the request. Changes require it if
        the node has a token or a secret. The setting admin.read determines whether reads do.'}
  responses:
    Problem:
      description: A description of the error and how to fix it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Late:
      description: The change was accepted but has not yet been applied on all nodes.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Applied'}
  parameters:
    Scope:
      name: scope
      in: query
      description: Whether to collect statistics from all nodes (mesh) or only from this node (local).
      schema:
        type: string
        enum: [mesh, local]
        default: mesh
    Node:
      name: name
      in: path
      required: true
      description: The node's name, or its cluster address.
      schema: {type: string}
    Service:
      name: name
      in: path
      required: true
      description: The service's name.
      schema: {type: string}
    Consumer:
      name: name
      in: path
      required: true
      description: The consumer's name.
      schema: {type: string}
    Workflow:
      name: name
      in: path
      required: true
      description: The workflow's name.
      schema: {type: string}
    LaneOwner:
      name: name
      in: path
      required: true
      description: The name of a consumer or subscription, or else of a workflow.
      schema: {type: string}
    Policy:
      name: name
      in: path
      required: true
      description: The name of a service, or "default" for the policy that applies to all services.
      schema: {type: string}
    Wait:
      name: wait
      in: query
      description: The maximum time to wait for all nodes to apply the change, such as 30s. The default is 10 s and the maximum
        is 60 s.
      schema: {type: string}
    IfMatch:
      name: If-Match
      in: header
      description: The expected current revision. If the current revision differs, the change is rejected with status 412.
      schema: {type: string}
    Author:
      name: X-Author
      in: header
      description: The author to record in the policy history, as UTF-8 or encoded as in RFC 8187, such as UTF-8''J%C3%BCrgen.
      schema: {type: string}
    DryRun:
      name: dryRun
      in: query
      description: Whether to preview the change without applying it.
      schema: {type: boolean}
  schemas:
    Problem:
      type: object
      properties:
        type: {type: string, description: 'Always about:blank.'}
        title: {type: string, description: The HTTP reason phrase.}
        status: {type: integer, description: The HTTP status code.}
        detail: {type: string, description: A description of the error and how to fix it.}
        instance: {type: string, description: The request path.}
        code: {type: string, description: 'The stable error code, such as MESH-NOT-FOUND.'}
      required: [type, title, status, detail, instance, code]
      description: Problem details as defined by RFC 9457.
    Calls:
      type: object
      properties:
        calls: {type: integer, description: The number of completed attempts.}
        failed: {type: integer, description: 'The number of failed calls, including calls that the service rejected.'}
        rejected: {type: integer, description: The number of calls that the service deliberately rejected with
            StatusReply.error.}
        failures:
          type: object
          additionalProperties: {type: integer}
          description: The number of failed calls by failure code.
        inFlight: {type: integer, description: The number of calls in flight.}
        callsPerSecond: {type: number, description: 'The call rate over the last 10 s. A retried call counts once, except at
            an endpoint.'}
        attemptsPerSecond: {type: number, description: The rate of calls and of their retries over the last 10 s.}
        failuresPerSecond: {type: number, description: 'The rate of failed calls over the last 10 s, including rejected calls.'}
        rejectedPerSecond: {type: number, description: The rate of rejected calls over the last 10 s.}
        p50Micros:
          type: [number, 'null']
          description: The median latency of recent calls in microseconds, or null if no call completed recently.
        p99Micros:
          type: [number, 'null']
          description: The 99th percentile latency of recent calls in microseconds, or null if no call completed recently.
        requestBytes: {type: integer, description: The total size of the encoded requests in bytes.}
        replyBytes: {type: integer, description: The total size of the encoded replies in bytes.}
      required: [calls, failed, rejected, failures, inFlight, callsPerSecond, attemptsPerSecond, failuresPerSecond,
        rejectedPerSecond, p50Micros, p99Micros, requestBytes, replyBytes]
      description: Aggregated call statistics.
    Node:
      type: object
      properties:
        name: {type: string, description: The name of the node.}
        address: {type: string, description: 'The cluster address of the node, as host:port.'}
        incarnation: {type: string, description: The ID that distinguishes restarts of the node.}
        zone: {type: string, description: 'The zone of the node, or an empty string if it is not set.'}
        version: {type: string, description: The application version.}
        labels:
          type: object
          additionalProperties: {type: string}
          description: The labels of the node.
        state: {type: string, description: 'The state that the node reports: STARTING, READY or DRAINING. It is UNKNOWN if the
            node has not reported a state or is dead.'}
        member: {type: string, description: 'The cluster member status, such as up or leaving, or guest for a node outside the member list.'}
        why: {type: string, description: 'The reason why the node receives no calls, or an empty string if it is available.'}
        since: {type: string, description: The time at which the node entered its current state.}
        reachable: {type: boolean, description: Whether the cluster considers the node reachable.}
        unreachableFor:
          type: array
          items: {type: string}
          description: The members whose failure detectors mark the node as unreachable.
        lostBy:
          type: array
          items: {type: string}
          description: The callers that have lost contact with the node. If there are any, the node receives no calls.
        self: {type: boolean, description: Whether this is the node that handled the request.}
        links:
          type: [array, 'null']
          description: The node's links to other nodes, or null if the node did not respond.
          items:
            type: object
            properties:
              peer: {type: string, description: The name of the remote node.}
              state: {type: string, description: The link's state.}
              connects: {type: integer, description: The number of connections established.}
              disconnects: {type: integer, description: 'The number of connections that failed, were lost or were closed.'}
            required: [peer, state, connects, disconnects]
        warnings:
          type: [array, 'null']
          description: The node's warnings, which do not affect readiness, or null if the node did not respond.
          items:
            type: object
            properties:
              check: {type: string, description: The name of the check that raised the warning.}
              reason: {type: string, description: A description of the problem.}
            required: [check, reason]
      required: [name, address, incarnation, zone, version, labels, state, member, why, since, reachable, unreachableFor,
        lostBy, self, links, warnings]
    Nodes:
      type: object
      properties:
        scope:
          type: string
          enum: [mesh, local]
          description: Whether the statistics cover all nodes (mesh) or only this node (local).
        nodes:
          type: array
          items: {$ref: '#/components/schemas/Node'}
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [scope, nodes, missing]
    Services:
      type: object
      properties:
        services:
          type: array
          items:
            type: object
            properties:
              name: {type: string, description: The name of the service.}
              nodes: {type: integer, description: The number of nodes that host the service.}
              instances: {type: integer, description: The total number of instances.}
              ready: {type: integer, description: The number of instances to which this node would send calls.}
              panic: {type: boolean, description: 'Whether the service is in panic mode, in which calls are sent to all
                  endpoints because too many are unhealthy.'}
            required: [name, nodes, instances, ready, panic]
      required: [services]
    Service:
      type: object
      properties:
        name: {type: string, description: The name of the service.}
        scope:
          type: string
          enum: [mesh, local]
          description: Whether the statistics cover all nodes (mesh) or only this node (local).
        panic: {type: boolean, description: 'Whether the service is in panic mode, in which calls are sent to all endpoints
            because too many are unhealthy.'}
        limits:
          type: array
          items: {$ref: '#/components/schemas/Limit'}
          description: The limits on calls to the service, for each node that calls or hosts it.
        endpoints:
          type: array
          items:
            type: object
            properties:
              endpoint: {type: string, description: 'The name of the endpoint, as node/instance.'}
              node: {type: string, description: The hosting node.}
              instance: {type: integer, description: The instance number on the hosting node.}
              zone: {type: string, description: The zone of the hosting node.}
              version: {type: string, description: The application version on the hosting node.}
              labels:
                type: object
                additionalProperties: {type: string}
                description: The labels by which groups select endpoints.
              state: {type: string, description: 'READY, SERVING (draining) or UNAVAILABLE.'}
              weight: {type: integer, description: 'The traffic weight, relative to the other endpoints.'}
              health: {type: string, description: The health of the endpoint as observed by this node.}
              excluded: {type: string, description: 'The reason why this node sends no calls to the endpoint, or an empty string
                  if the endpoint is in use.'}
              since: {type: string, description: The time at which the endpoint was excluded or started to receive calls.}
              inFlight: {type: integer, description: The number of calls in flight from this node to the endpoint.}
              calls: {$ref: '#/components/schemas/Calls'}
              hosted: {$ref: '#/components/schemas/Hosted'}
            required: [endpoint, node, instance, zone, version, labels, state, weight, health, excluded, since, inFlight,
              calls, hosted]
        calls: {$ref: '#/components/schemas/Calls'}
        operations:
          type: object
          additionalProperties: {$ref: '#/components/schemas/Calls'}
          description: The call statistics by operation.
        quotas:
          type: array
          items: {$ref: '#/components/schemas/Quota'}
          description: Each node's share and usage of the cluster-wide quotas.
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [name, scope, panic, limits, endpoints, calls, operations, quotas, missing]
    Limit:
      type: object
      properties:
        node: {type: string, description: The node that enforces the limit.}
        limit: {type: string, description: The name of the limit.}
        value: {type: integer, description: 'The current value, or 0 if the limit is inactive.'}
        inFlight: {type: integer, description: The number of calls in flight that count toward the limit.}
        refused:
          type: object
          additionalProperties: {type: integer}
          description: The number of rejected calls by priority.
        spared:
          type: object
          additionalProperties: {type: integer}
          description: The number of calls that exceeded the limit in shadow mode, by priority.
      required: [node, limit, value, inFlight, refused, spared]
    Quota:
      type: object
      properties:
        node: {type: string, description: The node that holds the share.}
        service: {type: string, description: The service whose calls the quota limits.}
        name: {type: string, description: The name of the quota.}
        key: {type: string, description: 'The call attribute that partitions the quota, or an empty string.'}
        rate: {type: integer, description: The cluster-wide limit for each key in calls per second.}
        burst: {type: integer, description: The maximum burst size in calls.}
        share: {type: number, description: 'The rate that is allocated to the node, summed over all keys.'}
        keys: {type: integer, description: The number of recently active keys.}
        admitted: {type: integer, description: The number of calls that the node admitted.}
        refused: {type: integer, description: The number of calls that exceeded the quota on the node.}
      required: [node, service, name, key, rate, burst, share, keys, admitted, refused]
    Hosted:
      type: [object, 'null']
      description: The statistics of an instance as measured by the hosting node, or null if that node did not respond.
      properties:
        queued: {type: integer, description: The number of queued calls.}
        queueAgeMicros: {type: integer, description: The age of the oldest queued call in microseconds.}
        inProgress: {type: integer, description: The number of running calls.}
        started: {type: integer, description: The number of started calls.}
        ended: {type: integer, description: The number of completed calls.}
        errors: {type: integer, description: The number of calls that ended with an error.}
        restarts: {type: integer, description: The number of restarts of the actor.}
        refusals:
          type: object
          additionalProperties: {type: integer}
          description: The number of calls that completed without a reply, by reason.
        refused: {type: object, description: 'The same calls as refusals, by priority and then by reason.'}
        drops:
          type: object
          additionalProperties: {type: integer}
          description: The number of dropped messages by reason.
        streamsOpen: {type: integer, description: The number of open streams.}
        streams: {type: integer, description: The total number of streams.}
        streamElements: {type: integer, description: The total number of stream elements.}
        overloadLevel: {type: integer, description: The number of admission levels that the instance sheds.}
        limits:
          type: object
          additionalProperties: {type: integer}
          description: The maximum number of queued and running calls during overload, by priority.
        bounds: {type: array, items: {type: object}, description: The hard limits and their usage.}
        actors: {type: integer, description: 'The number of entities in memory, or 0 if the service is not keyed.'}
        endedPerSecond: {type: number, description: The recent rate of completed calls.}
        serviceTimeP50Micros: {type: [number, 'null'], description: The median service time of recent calls.}
        serviceTimeP99Micros: {type: [number, 'null'], description: The 99th percentile service time of recent calls.}
      required: [queued, queueAgeMicros, inProgress, started, ended, errors, restarts, refusals, refused, drops, streamsOpen,
        streams, streamElements, overloadLevel, limits, bounds, actors, endedPerSecond, serviceTimeP50Micros,
        serviceTimeP99Micros]
    Explanation:
      type: object
      properties:
        service: {type: string, description: The name of the service.}
        operation: {type: string, description: The name of the operation.}
        picked: {type: string, description: 'The picked endpoint, or an empty string if no endpoint is available.'}
        because: {type: string, description: The reason why the endpoint was picked.}
        rule: {type: string, description: 'The traffic rule that matched, or an empty string if no rule matched.'}
        panic: {type: boolean, description: 'Whether the service is in panic mode, in which calls are sent to all endpoints
            because too many are unhealthy.'}
        candidates:
          type: array
          items: {type: object}
          description: All endpoints, each with its score or the reason for its exclusion.
        retries: {type: string, description: The retry behavior if the call fails.}
        hedging: {type: string, description: "The hedging behavior if the call is slow, or an empty string if hedge-after is off."}
        deadline: {type: string, description: The deadline that would apply to the call.}
      required: [service, operation, picked, because, rule, panic, candidates, retries, deadline]
    Keys:
      type: object
      properties:
        service: {type: string, description: The name of the service.}
        field: {type: string, description: 'The message field that contains the key, or "key" if the messages contain no key.'}
        partitions: {type: integer, description: The total number of partitions.}
        nodes:
          type: array
          items:
            type: object
            properties:
              endpoint: {type: string, description: The endpoint of the service on the node.}
              node: {type: string, description: The name of the node.}
              held: {type: string, description: 'The partitions that the node owns, such as 0-15,17.'}
              partitions: {type: integer, description: The number of partitions that the node owns.}
              hosted: {$ref: '#/components/schemas/Hosted'}
            required: [endpoint, node, held, partitions]
        unplaced: {type: string, description: The partitions that are currently not assigned to any node.}
        key:
          type: [object, 'null']
          description: The location of the requested key, or null if no key was requested.
          properties:
            key: {type: string, description: The key.}
            partition: {type: integer, description: The partition that contains the key.}
            endpoint: {type: string, description: 'The endpoint that owns the partition, or an empty string if the partition is
                unassigned.'}
            because: {type: string, description: An explanation of the key's location.}
          required: [key, partition, endpoint, because]
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [service, field, partitions, nodes, unplaced, missing]
    EntityKeys:
      type: object
      properties:
        keys:
          type: array
          items: {type: string}
          description: The keys in the database's sort order. The list is empty after the last page.
      required: [keys]
    EntityEvents:
      type: object
      properties:
        events:
          type: array
          items:
            type: object
            properties:
              sequenceNumber: {type: integer, description: The sequence number of the event within its key.}
              time: {type: string, description: The time at which the event was written.}
              type: {type: string, description: The stored name of the event type.}
              value: {description: The event. It is absent if the event cannot be read.}
              problem: {type: string, description: The reason why the event cannot be read.}
            required: [sequenceNumber, time, type]
      required: [events]
    EntityReminders:
      type: object
      properties:
        reminders:
          type: array
          items:
            type: object
            properties:
              key: {type: string, description: The key.}
              name: {type: string, description: The name of the reminder.}
              due: {type: string, description: The time of the next delivery.}
              intervalMs: {type: integer, description: 'The interval, or 0 for a one-time or calendar reminder.'}
              schedule: {type: string, description: 'The local time or cron expression of a calendar reminder, followed by its zone. Otherwise empty.'}
              failures: {type: integer, description: The number of consecutive failed deliveries.}
              type: {type: string, description: The stored name of the message type.}
              readable: {type: boolean, description: Whether the running version can read the message.}
            required: [key, name, due, intervalMs, schedule, failures, type, readable]
      required: [reminders]
    VerificationPage:
      type: object
      properties:
        equal: {type: integer, description: The number of entities whose snapshots equal their events.}
        results:
          type: array
          description: The entities that differ or cannot be verified.
          items:
            type: object
            properties:
              key: {type: string, description: The key.}
              outcome: {type: string, description: 'One of discarded, different (the snapshot may still be in use) and unverifiable.'}
              detail: {type: string, description: 'The first difference, or the reason why the entity cannot be verified.'}
            required: [key, outcome, detail]
        cursor: {type: string, description: 'The value that continues the verification, or an empty string at its end.'}
      required: [equal, results, cursor]
    EntityChange:
      type: object
      properties:
        key: {type: string, description: The key.}
        deleted: {type: integer, description: The number of deleted rows.}
      required: [key, deleted]
    Consumers:
      type: object
      properties:
        consumers:
          type: array
          items: {$ref: '#/components/schemas/Consumer'}
          description: The consumers, ordered by name.
        missing:
          type: object
          additionalProperties: {type: string}
          description: The nodes that failed to list the consumers in their database, each with the reason.
        warnings: {type: array, items: {type: string}, description: 'The notices that clients should show.'}
      required: [consumers, missing, warnings]
    WorkStatus:
      type: string
      enum: [not running, paused, stuck, failing, has failed instances, retrying, partly running, running, waiting, compensating, failed, completed, compensated, abandoned, no response]
      description: |
        Each consumer, failing key, workflow and instance has a `status`, which meshctl and the dashboard print.

        | Status | Meaning |
        |---|---|
        | `not running` | No node runs the consumer. |
        | `partly running` | Some nodes that host the service do not run the consumer. |
        | `paused` | The consumer is paused, or the lane of the key or instance is. |
        | `stuck` | A step is missing, has an unknown outcome, or is still failing after 1 minute. |
        | `failing` | An attempt has failed, and the next one follows after a backoff. |
        | `retrying` | An instance follows the `retries` of its failed step, or such a retry is due or in flight. Its workflow has the same status. |
        | `has failed instances` | The last retry has failed for at least one instance of the workflow. |
        | `waiting` | The instance waits for a signal or the end of a delay, even during a pause. |
        | `running`, `compensating`, `failed`, `completed`, `compensated`, `abandoned` | The phase of the instance. A consumer or workflow without problems is `running`. |
        | `no response` | The instance did not reply to the request for a list. |
    WorkActions:
      type: array
      items: {type: string, enum: [retry, skip, pause, resume, retire, resolve-succeeded, resolve-rejected, cancel]}
      description: The actions that currently have an effect. Those of a workflow apply to its consumer. The instances in a list have none.
    Consumer:
      type: object
      properties:
        name: {type: string, description: The consumer's name.}
        service: {type: string, description: The keyed service whose events the consumer receives.}
        pendingEvents: {type: integer, description: The number of pending events in the whole mesh.}
        oldestPendingMs: {type: integer, description: 'The age of the oldest pending event in milliseconds, or 0 if there is none.'}
        failingKeys: {type: integer, description: The number of keys whose first pending event has failed.}
        runningOn:
          type: array
          items: {type: string}
          description: The nodes that run the consumer.
        paused: {type: boolean, description: Whether an operator has paused the consumer.}
        missingOn:
          type: array
          items: {type: string}
          description: The nodes that host the service but do not run the consumer.
        status: {$ref: '#/components/schemas/WorkStatus'}
        actions: {$ref: '#/components/schemas/WorkActions'}
        hasLanes: {type: boolean, description: Whether lanes are declared.}
        lowerBounds: {type: boolean, description: 'Whether the counts are lower bounds, because counting stopped before the end of a large backlog.'}
      required: [name, service, pendingEvents, oldestPendingMs, failingKeys, runningOn, missingOn, status, actions, hasLanes, lowerBounds]
    ConsumerDetails:
      allOf:
      - {$ref: '#/components/schemas/Consumer'}
      - type: object
        properties:
          failures:
            type: array
            items: {$ref: '#/components/schemas/FailingKey'}
            description: One page of the failing keys. It can be shorter than the limit if the errors are long.
          next: {type: string, description: 'The value of after for the next page, or an empty string on the last page.'}
          warnings: {type: array, items: {type: string}, description: 'The notices that clients should show.'}
        required: [failures, next, warnings]
    FailingKey:
      type: object
      properties:
        key: {type: string, description: The key.}
        sequenceNumber: {type: integer, description: The sequence number of the failed event.}
        attempts: {type: integer, description: The number of failed deliveries of the event.}
        nextAttempt: {type: string, description: 'The time of the next attempt, or `now` if it is due. It is absent while the key is paused or its consumer does not run.'}
        error: {type: string, description: The error of the last delivery.}
        status: {$ref: '#/components/schemas/WorkStatus'}
        actions: {$ref: '#/components/schemas/WorkActions'}
      required: [key, sequenceNumber, attempts, error, status, actions]
    ConsumerRetry:
      type: object
      properties:
        retriedKeys: {type: integer, description: The number of failing keys that are retried.}
      required: [retriedKeys]
    ConsumerChange:
      type: object
      properties:
        affected: {type: integer, description: The number of redelivered events or retried keys.}
      required: [affected]
    ConsumerSkip:
      type: object
      properties:
        key: {type: string, description: The key.}
        sequenceNumber: {type: integer, description: The sequence number of the skipped event.}
      required: [key, sequenceNumber]
    ConsumerRetirement:
      type: object
      properties:
        discardedEvents: {type: integer, description: The number of events that were pending when the request arrived.}
        lowerBounds: {type: boolean, description: Whether the number is a lower bound.}
      required: [discardedEvents, lowerBounds]
    Workflows:
      type: object
      properties:
        workflows:
          type: array
          items: {$ref: '#/components/schemas/Workflow'}
          description: The workflows, ordered by name.
        missing:
          type: object
          additionalProperties: {type: string}
          description: The nodes that failed to list the workflows in their database, each with the reason.
        warnings: {type: array, items: {type: string}, description: 'The notices that clients should show.'}
      required: [workflows, missing, warnings]
    Workflow:
      type: object
      properties:
        name: {type: string, description: The workflow's name.}
        running: {type: integer, description: 'The number of unfinished instances, including those that wait, compensate or are stuck, but not the failed ones.'}
        retrying: {type: integer, description: The number of instances whose current step has failed and has a retry left in its schedule.}
        failing: {type: integer, description: The number of instances whose current step has failed and is being retried without a schedule.}
        stuck: {type: integer, description: The number of failing instances whose step is missing or is still failing after 1 minute.}
        failed: {type: integer, description: The number of instances whose last retry has failed.}
        runningOn:
          type: array
          items: {type: string}
          description: The nodes that run the workflow's steps.
        paused: {type: boolean, description: Whether an operator has paused the consumer that runs the steps.}
        missingOn: {type: array, items: {type: string}, description: The nodes that host the workflow but do not run its steps.}
        consumer: {type: string, description: The name of the consumer that runs the steps.}
        status: {$ref: '#/components/schemas/WorkStatus'}
        actions: {$ref: '#/components/schemas/WorkActions'}
        hasLanes: {type: boolean, description: Whether lanes are declared.}
        lowerBounds: {type: boolean, description: 'Whether the counts are lower bounds, because counting stopped before the end of a large backlog.'}
      required: [name, running, retrying, failing, stuck, failed, runningOn, missingOn, paused, consumer, status, actions, hasLanes, lowerBounds]
    WorkflowInstances:
      type: object
      properties:
        instances:
          type: array
          items: {$ref: '#/components/schemas/WorkflowInstance'}
          description: One page of instances. It can be shorter than the limit, or empty, although more instances follow.
        next: {type: string, description: 'The value of after for the next page, or an empty string on the last page.'}
      required: [instances, next]
    WorkflowInstance:
      type: object
      properties:
        id: {type: string, description: The instance's ID.}
        phase: {type: string, enum: [RUNNING, COMPENSATING, COMPLETED, COMPENSATED, FAILED, ABANDONED, UNKNOWN], description: 'The phase, or UNKNOWN in a list if the instance did not reply.'}
        step: {type: string, description: 'The current step, wait or delay, or the step that is being compensated. It is empty if the instance has finished.'}
        since: {type: string, format: date-time, description: 'The time at which the instance reached this step, or finished.'}
        attempts: {type: integer, description: The number of failed attempts of the current step.}
        error: {type: string, description: 'The error of the last attempt, or an empty string.'}
        nextAttempt: {type: string, description: 'The time of the next attempt, or `now` if it is due. It is absent unless the status is failing, stuck or retrying.'}
        due: {type: string, format: date-time, description: The time at which the current wait or delay ends. It is absent for other steps.}
        stuck: {type: boolean, description: Whether the step is missing or is still failing after 1 minute.}
        lane: {type: string, description: 'The lane, or an empty string if the workflow has none or the instance did not reply.'}
        task: {type: string, description: 'The value of the parameter step for an action: the step, with the prefix `undo:` for its compensation.'}
        status: {$ref: '#/components/schemas/WorkStatus'}
        actions: {$ref: '#/components/schemas/WorkActions'}
      required: [id, phase, step, lane, task, attempts, error, stuck, status, actions]
    WorkflowInstanceDetails:
      allOf:
      - {$ref: '#/components/schemas/WorkflowInstance'}
      - type: object
        properties:
          reason: {type: string, description: 'The reason for the compensation or for a pending cancellation, or an empty string.'}
          history:
            type: array
            items: {$ref: '#/components/schemas/WorkflowHistoryEntry'}
            description: 'The timeline, oldest entry first.'
          remaining:
            type: array
            items: {type: string}
            description: 'The current and the later steps in order, with the prefix `undo:` for compensations.'
          state: {description: 'The state as a JSON value, or a notice if it has more than 40,000 characters.'}
          warnings: {type: array, items: {type: string}, description: 'The notices that clients should show.'}
        required: [reason, history, remaining, state, warnings]
    WorkflowHistoryEntry:
      type: object
      properties:
        since: {type: string, format: date-time, description: The time at which the step began.}
        time: {type: string, format: date-time, description: 'The time at which the step ended, or the signal or cancellation arrived.'}
        step: {type: string, description: 'The step, with the prefix `undo:` for its compensation.'}
        kind: {type: string, enum: [STEP, UNDO, SETTLE], description: 'The step itself, its compensation, or the action of giveUpAfter.'}
        outcome:
          type: string
          enum: [SUCCEEDED, REJECTED, UNKNOWN, NOT_STARTED, TIMED_OUT, CANCELED, RECEIVED, DISCARDED, FAILED, ABANDONED, OMITTED]
          description: The outcome. UNKNOWN means that the step has given up, RECEIVED that a signal has arrived early, and DISCARDED that its merge has failed. FAILED is a failed attempt, and ABANDONED a canceled step that may have taken effect. OMITTED stands for the oldest entries of a long history.
        detail: {type: string, description: 'The reason or another explanation, or an empty string.'}
      required: [since, time, step, kind, outcome, detail]
    FailedInstances:
      type: object
      properties:
        instances:
          type: array
          description: One page of instances. It can be shorter than the limit although more instances follow.
          items:
            type: object
            properties:
              id: {type: string, description: The instance's ID.}
              lane: {type: string, description: 'The lane, which is default in a workflow without lanes.'}
              step: {type: string, description: The failed step.}
              attempts: {type: integer, description: The number of the step's attempts.}
              error: {type: string, description: 'The error of the last attempt, as callers see it.'}
              failedAt: {type: string, format: date-time, description: The time at which the last attempt failed.}
              actions: {type: array, items: {type: string, enum: [retry]}, description: The actions that are possible. There are none during a pause.}
            required: [id, lane, step, attempts, error, failedAt, actions]
        next: {type: string, description: 'The value of after for the next page, or an empty string on the last page.'}
        revision: {type: string, description: 'Identifies the failures so far, including those on other pages.'}
        actions: {type: array, items: {type: string, enum: [retry]}, description: The actions that are possible in bulk.}
        warnings: {type: array, items: {type: string}, description: The conditions that the operator should know.}
      required: [instances, next, revision, actions, warnings]
    BulkRetry:
      type: object
      properties:
        count: {type: integer, description: 'The number of instances that the retry covers, or still covers if it was already running.'}
      required: [count]
    Lanes:
      type: object
      properties:
        lanes:
          type: array
          items: {$ref: '#/components/schemas/Lane'}
          description: One page of the lanes that have jobs, retrying or failed instances, their own limits or a pause.
        next: {type: string, description: 'The value of after for the next page, or an empty string on the last page.'}
        warnings: {type: array, items: {type: string}, description: The conditions that the operator should know.}
      required: [lanes, next, warnings]
    Lane:
      type: object
      properties:
        name: {type: string, description: The lane's name.}
        status: {type: string, enum: [paused, saturated, active, retrying, idle], description: 'The state. A lane is also paused if its consumer or workflow is, and saturated if jobs wait while it is at its concurrency limit.'}
        actions: {type: array, items: {type: string, enum: [pause, resume, limit, reset]}, description: The actions that are possible.}
        revision: {type: string, description: An opaque value that identifies the current limits.}
        rate: {type: string, description: 'The rate limit as text, if there is one.'}
        concurrency: {type: integer, description: The maximum number of attempts in flight.}
        permits: {type: integer, description: 'The maximum number of attempts per period. It is absent without a rate limit, as are periodMs and burst.'}
        periodMs: {type: integer, description: The period of the rate.}
        burst: {type: integer, description: The number of attempts that can start at once.}
        customLimits: {type: boolean, description: Whether the limits have been set for this lane.}
        paused: {type: boolean, description: Whether the lane is paused.}
        waiting: {type: integer, description: 'The number of jobs that wait for their turn. From 100,000 on, it is a lower bound.'}
        moreWaiting: {type: boolean, description: Whether waiting is a lower bound.}
        running: {type: integer, description: 'The number of attempts in flight, including those that have timed out and still hold their slots.'}
        retrying: {type: integer, description: 'The number of instances that follow their retry schedule. Once a retry is due, it also counts as waiting or running.'}
        moreRetrying: {type: boolean, description: 'Whether retrying is a lower bound, which it is from 100,000 on.'}
        failed: {type: integer, description: The number of a workflow's instances whose last retry has failed.}
        oldest: {type: string, format: date-time, description: 'The time since which the oldest job has been waiting, if any.'}
        oldestMs: {type: integer, description: 'The age of the oldest job in milliseconds. It is absent if no job waits, or if all are in a backoff.'}
      required: [name, status, actions, revision, concurrency, customLimits, paused, waiting, moreWaiting, running, retrying, moreRetrying, failed]
    WorkflowChange:
      type: object
      properties:
        id: {type: string, description: The instance's ID.}
        phase: {type: string, enum: [RUNNING, COMPENSATING, COMPLETED, COMPENSATED, FAILED, ABANDONED], description: The phase after the change.}
        step: {type: string, description: 'The current step after the change, or an empty string if the instance has finished.'}
      required: [id, phase, step]
    Mirrored:
      type: object
      properties:
        mirrored:
          type: array
          items: {type: object}
          description: The calls whose outcome differed from that of the mirrored call, most recent first.
      required: [mirrored]
    Graph:
      type: object
      properties:
        scope:
          type: string
          enum: [mesh, local]
          description: Whether the statistics cover all nodes (mesh) or only this node (local).
        vertices:
          type: array
          items:
            type: object
            properties:
              id: {type: string, description: The ID by which edges refer to the vertex.}
              kind: {type: string, description: 'The type of the vertex: node, service, instance or caller.'}
              name: {type: string, description: 'The name of the node, service, instance or caller.'}
              node: {type: string, description: 'The hosting node if the vertex is an instance, otherwise an empty string.'}
              service: {type: string, description: 'The service if the vertex is an instance, otherwise an empty string.'}
            required: [id, kind, name, node, service]
        edges:
          type: array
          items:
            type: object
            properties:
              from: {type: string, description: The vertex ID of the caller.}
              node: {type: string, description: The node that makes the calls.}
              to: {type: string, description: The vertex ID of the callee.}
              calls: {$ref: '#/components/schemas/Calls'}
              operations:
                type: object
                additionalProperties: {$ref: '#/components/schemas/Calls'}
                description: The call statistics by operation.
            required: [from, node, to, calls, operations]
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [scope, vertices, edges, missing]
    Top:
      type: object
      properties:
        scope:
          type: string
          enum: [mesh, local]
          description: Whether the statistics cover all nodes (mesh) or only this node (local).
        rows:
          type: array
          items:
            type: object
            properties:
              service: {type: string, description: The called service.}
              node: {type: string, description: 'The serving node, or an empty string for calls that were not sent to any node.'}
              calls: {$ref: '#/components/schemas/Calls'}
            required: [service, node, calls]
          description: One row per service and node, highest call rate first.
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [scope, rows, missing]
    Traffic:
      type: object
      properties:
        scope:
          type: string
          enum: [mesh, local]
          description: Whether the statistics cover all nodes (mesh) or only this node (local).
        services:
          type: array
          items:
            type: object
            properties:
              name: {type: string, description: The name of the service.}
              nodes: {type: integer, description: The number of nodes that host the service.}
              instances: {type: integer, description: The total number of instances.}
              ready: {type: integer, description: The number of instances to which this node would send calls.}
              panic: {type: boolean, description: 'Whether the service is in panic mode, in which calls are sent to all
                  endpoints because too many are unhealthy.'}
              calls: {$ref: '#/components/schemas/Calls'}
              places:
                type: array
                items:
                  type: object
                  properties:
                    endpoint: {type: string, description: 'The name of the endpoint, as node/instance.'}
                    node: {type: string, description: The hosting node.}
                    version: {type: string, description: The application version on the hosting node.}
                    excluded: {type: string, description: 'The reason why this node sends no calls to the endpoint, or an empty
                        string if the endpoint is in use.'}
                  required: [endpoint, node, version, excluded]
                description: The instances of the service.
            required: [name, nodes, instances, ready, panic, calls, places]
          description: The services, sorted by name.
        edges:
          type: array
          items:
            type: object
            properties:
              from: {type: string, description: 'The caller: service:<name>, "http" for the ingresses of all nodes, "nodes" for
                  other code that runs on the nodes, or caller:<name>.'}
              to: {type: string, description: The called service.}
              calls: {$ref: '#/components/schemas/Calls'}
            required: [from, to, calls]
          description: The call statistics for each pair of caller and service.
        calls: {$ref: '#/components/schemas/Calls'}
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [scope, services, edges, calls, missing]
    TrafficHistory:
      type: object
      properties:
        intervalSeconds: {type: integer, description: The length of an interval.}
        calls: {type: integer, description: The number of calls in all intervals.}
        failed: {type: integer, description: The number of failed calls in all intervals.}
        intervals:
          type: array
          items:
            type: object
            properties:
              calls: {type: integer, description: The number of completed calls. A retried call counts once.}
              failed: {type: integer, description: 'The number of failed calls, excluding calls that the service rejected.'}
              p99Micros:
                type: [number, 'null']
                description: The 99th percentile latency in microseconds, or null if no call completed.
            required: [calls, failed, p99Micros]
          description: The completed intervals, oldest first. There are at most 60.
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [intervalSeconds, calls, failed, intervals, missing]
    Timeline:
      type: object
      properties:
        events:
          type: array
          items:
            type: object
            properties:
              at: {type: string, description: The time at which this node observed the change.}
              node: {type: string, description: The node's name.}
              address: {type: string, description: 'The cluster address of the node, as host:port.'}
              incarnation: {type: string, description: The ID that distinguishes restarts of the node.}
              state:
                type: string
                enum: [joining, ready, draining, unreachable, left, lost]
                description: The new state of the node. The state "lost" means that the node left without draining.
            required: [at, node, address, incarnation, state]
          description: At most 500 events, oldest first.
      required: [events]
    Failures:
      type: object
      properties:
        periodSeconds: {type: integer, description: 'The period of the counts, which ends now. Its start advances in steps of 15 s.'}
        counts:
          type: array
          items:
            type: object
            properties:
              service: {type: string, description: The called service.}
              code: {type: string, description: 'The stable failure code, such as MESH-DEADLINE.'}
              count: {type: integer, description: The number of calls that failed in the period.}
              total: {type: integer, description: The number of calls that failed since their nodes started.}
              millisAgo: {type: integer, description: 'The time since the latest failure in milliseconds, accurate to 1 s.'}
            required: [service, code, count, total, millisAgo]
          description: The exact numbers of failed calls of all nodes by service and failure code, most recent first.
        failures:
          type: array
          items:
            type: object
            properties:
              node: {type: string, description: The node that made the call.}
              millisAgo: {type: integer, description: The time since the failure in milliseconds.}
              caller: {type: string, description: The calling service or node.}
              service: {type: string, description: The called service.}
              operation: {type: string, description: The called operation.}
              code: {type: string, description: 'The stable failure code, such as MESH-DEADLINE.'}
              message: {type: string, description: A description of the failure.}
              fix: {type: string, description: The suggested fix.}
              started:
                type: string
                enum: ['NO', MAYBE, 'YES']
                description: Whether an instance started to process the call. If the value is NO, the call is safe to retry.
              phase: {type: string, description: 'The phase in which the deadline expired (unsent, sent, queued or running),
                  or an empty string for any other failure.'}
              elapsedMicros: {type: integer, description: The time from the start of the call to its failure in microseconds.}
              traceId: {type: string, description: 'The trace ID, or an empty string if the call was not traced.'}
              attempts:
                type: array
                items: {type: string}
                description: A short description of each attempt, in order.
              because: {type: string, description: 'The reason for the routing decision, or an empty string if no rule was
                  applied.'}
              candidates:
                type: array
                items: {type: string}
                description: The candidate endpoints, each with its load or the reason for its exclusion.
              alike: {type: integer, description: The number of failures with this service and code that the node skipped
                  since its previous record.}
            required: [node, millisAgo, caller, service, operation, code, message, fix, started, elapsedMicros, traceId, attempts,
              because, candidates, alike]
          description: A sample of up to 60 failed calls per node, most recent first. It is spread evenly over the services and codes.
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [periodSeconds, counts, failures, missing]
    Check:
      type: object
      properties:
        nodes: {type: integer, description: The number of nodes checked.}
        services: {type: integer, description: The number of services checked.}
        findings:
          type: array
          items:
            type: object
            properties:
              code: {type: string, description: The type of the finding; see docs/reference/errors.md#mesh-check-findings.}
              severity:
                type: string
                enum: [error, warning, info]
                description: The severity of the finding.
              about: {type: string, description: 'The subject of the finding, such as "node b".'}
              explanation: {type: string, description: A description of the problem and its impact.}
              fix: {type: string, description: The suggested fix.}
            required: [code, severity, about, explanation, fix]
          description: The findings, most severe first.
      required: [nodes, services, findings]
    TappedCall:
      type: object
      properties:
        at: {type: integer, description: 'The time at which the call completed, in epoch milliseconds.'}
        node: {type: string, description: The node that made the call.}
        caller: {type: string, description: The calling service or node.}
        identity: {type: string, description: 'The authenticated identity, or an empty string if the call is anonymous.'}
        service: {type: string, description: The called service.}
        operation: {type: string, description: The called operation.}
        outcome: {type: string, description: 'The outcome of the call: OK or a failure code.'}
        endpoint: {type: string, description: 'The endpoint of the last attempt, or an empty string if no attempt was made.'}
        attempts: {type: integer, description: The number of attempts.}
        totalMicros: {type: integer, description: The total duration of the call in microseconds.}
        queuedMicros: {type: integer, description: 'The time that the last attempt was queued at the endpoint, in microseconds.'}
        servedMicros: {type: integer, description: The service time of the last attempt in microseconds.}
        trace: {type: string, description: 'The trace ID, or an empty string if the call was not traced.'}
        headers:
          type: object
          additionalProperties: {type: string}
          description: The headers that are propagated with the call.
        message: {type: string, description: 'The first 1000 characters of the request as JSON, or an empty string if bodies
            were not requested.'}
        reply: {type: string, description: 'The first 1000 characters of the reply as JSON, or an empty string if bodies were
            not requested.'}
        entityKey: {type: string, description: 'The entity key that the caller passed outside the message, or an empty string.'}
      required: [at, node, caller, identity, service, operation, outcome, endpoint, attempts, totalMicros, queuedMicros,
        servedMicros, trace, headers, message, reply]
      description: One call in the tap stream. The stream may also contain lines with only the fields "node" and "dropped",
        which report the number of calls that were omitted.
    Revision:
      type: object
      properties:
        revision: {type: integer, description: 'The revision number, starting at 1.'}
        author: {type: string, description: The author of the revision.}
        at: {type: string, description: The time at which the revision was created.}
        settings: {type: string, description: The runtime settings as JSON. An empty string means that only the configuration
            files apply.}
      required: [revision, author, at, settings]
    Policies:
      type: object
      properties:
        policies:
          type: array
          items:
            allOf:
            - {$ref: '#/components/schemas/Revision'}
            - type: object
              properties:
                name: {type: string, description: 'The name of a service, or "default".'}
                refusedHere:
                  type: array
                  items: {type: string}
                  description: The reasons why this node rejected the policy.
              required: [name, refusedHere]
      required: [policies]
    Policy:
      type: object
      properties:
        service: {type: string, description: The name of the service.}
        values:
          type: object
          additionalProperties: {$ref: '#/components/schemas/PolicyValue'}
          description: The effective settings, each with its value, level and origin.
        operations:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {$ref: '#/components/schemas/PolicyValue'}
          description: The effective settings by operation.
        revision: {type: integer, description: 'The current revision, for use in If-Match. It is 0 if the policy was never
            changed at runtime.'}
      required: [revision]
    Differences:
      type: object
      properties:
        differences:
          type: array
          items:
            type: object
            properties:
              setting: {type: string, description: 'The key, such as access.rules.'}
              value: {type: string, description: 'The value, or "(default)" if the nodes do not set it.'}
              nodes:
                type: array
                items: {type: string}
                description: The nodes that have this value.
            required: [setting, value, nodes]
        missing:
          type: array
          items: {type: string}
          description: The nodes whose data is not included because they did not respond within 2 s.
      required: [differences, missing]
    PolicyValue:
      type: object
      properties:
        value: {description: The effective value.}
        level: {type: string, description: 'The level that sets the value, such as operation or contract.'}
        origin: {type: string, description: The source of the value.}
      required: [value, level, origin]
    History:
      type: object
      properties:
        revisions:
          type: array
          items: {$ref: '#/components/schemas/Revision'}
          description: The stored revisions, most recent first. Revision 0, the configuration files, precedes them.
      required: [revisions]
    Applied:
      type: object
      properties:
        name: {type: string, description: The name of the policy.}
        revision: {type: integer, description: The new revision number.}
        applied: {type: string, description: 'The number of nodes that have applied the revision and the total number of nodes,
            such as 3/3.'}
        missing:
          type: object
          additionalProperties: {type: string}
          description: The nodes that have not yet applied the revision, each with the reason.
        kept: {type: string, description: 'The number of nodes that have saved the revision to disk and the total number of
            nodes, such as 3/3.'}
        warnings:
          type: array
          items: {type: string}
          description: The same warnings that a dry run reports, plus a warning if no node has saved the revision to disk.
      required: [name, revision, applied, missing, kept, warnings]
    Preview:
      type: object
      properties:
        problems:
          type: array
          items: {type: string}
          description: The reasons why the change is invalid. If only some nodes reject the change, the reasons name those
            nodes.
        warnings:
          type: array
          items: {type: string}
          description: Warnings about settings that are valid but may be a mistake.
        differences:
          type: array
          items:
            type: object
            properties:
              service: {type: string, description: The name of the service.}
              key: {type: string, description: The key of the setting.}
              now: {description: The current value.}
              then: {description: The value after the change.}
              nodes:
                type: array
                items: {type: string}
                description: The nodes on which the value would change. Nodes that neither host nor call the service may be
                  omitted.
            required: [service, key, now, then, nodes]
        missing:
          type: object
          additionalProperties: {type: string}
          description: The nodes that did not validate the change, each with the reason.
        revision: {type: integer, description: 'The revision that the change was compared with, for use in If-Match.'}
      required: [problems, warnings, differences, missing, revision]
    LostNodes:
      type: object
      required: [nodes, dryRun]
      properties:
        nodes:
          type: array
          description: The display names of the nodes.
          items: {type: string}
        dryRun: {type: boolean, description: Whether the request was only validated.}
    Draining:
      type: object
      properties:
        node: {type: string, description: The name of the node.}
        address: {type: string, description: 'The cluster address of the node, as host:port.'}
        state: {type: string, description: Always DRAINING.}
      required: [node, address, state]
    Weight:
      type: object
      properties:
        node: {type: string, description: The name of the node.}
        service: {type: string, description: The name of the service.}
        weight: {type: integer, description: The new traffic weight.}
      required: [node, service, weight]
    Status:
      type: object
      properties:
        status: {type: string, description: 'The result of the probe: live, not live, started, starting, ready or not ready.'}
        reasons:
          type: array
          items: {type: object}
          description: The reasons why the node is not ready or not live.
        warnings:
          type: array
          items: {type: object}
          description: The node's warnings, which do not affect readiness.
      required: [status]
