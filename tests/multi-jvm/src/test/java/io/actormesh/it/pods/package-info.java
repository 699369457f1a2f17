/** Tests of the image, the chart and the manifests on a Kubernetes cluster with real pods. */
@NullMarked
package io.actormesh.it.pods;

import org.jspecify.annotations.NullMarked;
