package io.actormesh.samples.mcp;

/** A JSON-RPC error, with the HTTP status of its response. */
final class RpcException extends Exception {
  static final int PARSE_ERROR = -32700;
  static final int INVALID_REQUEST = -32600;
  static final int METHOD_NOT_FOUND = -32601;
  static final int INVALID_PARAMS = -32602;
  static final int INTERNAL_ERROR = -32603;
  static final int HEADER_MISMATCH = -32020;
  static final int UNSUPPORTED_VERSION = -32022;

  private static final long serialVersionUID = 1;

  final int status;
  final int code;

  RpcException(int status, int code, String message) {
    super(message);
    this.status = status;
    this.code = code;
  }
}
