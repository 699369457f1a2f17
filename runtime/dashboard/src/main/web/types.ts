/** The response types of the admin API. The build generates them from its OpenAPI document; this file names their parts. */
import type * as Api from "../../../target/schemas";

export type * from "../../../target/schemas";

export type MeshNode = Api.Node;
export type Endpoint = Api.Service["endpoints"][number];
export type Difference = Api.Preview["differences"][number];
export type ServiceTraffic = Api.Traffic["services"][number];
export type Instance = ServiceTraffic["places"][number];
export type NodeEvent = Api.Timeline["events"][number];
export type Failure = Api.Failures["failures"][number];
