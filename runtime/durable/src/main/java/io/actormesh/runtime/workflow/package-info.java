/**
 * The workflow engine: the definition and stored form of a workflow, its pure transitions, and the
 * runner of its tasks. It reaches its node only through {@link
 * io.actormesh.runtime.workflow.WorkflowHost}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.workflow;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
