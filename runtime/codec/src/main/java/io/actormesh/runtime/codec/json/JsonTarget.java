package io.actormesh.runtime.codec.json;

/** The kind of JSON document that a codec writes and reads. */
public enum JsonTarget {
  /**
   * A reply to an HTTP client, without ignored, write-only and private fields. Reading skips
   * unknown fields, which a newer server may send.
   */
  REPLY,
  /** An example request, with the fields that a client can set. */
  REQUEST,
  /**
   * Diagnostic output for the people who operate the mesh, with private fields but without ignored
   * and write-only fields. It uses the Java names, because policies refer to fields by those names.
   */
  DIAGNOSTIC
}
