package io.actormesh.runtime.ingress.auth;

/**
 * A pattern for request paths, in which {@code *} matches any text and {@code {name}} matches
 * non-empty text without a slash. Clients choose the path, so matching does not backtrack: it takes
 * time proportional to the length of the path times the length of the pattern.
 */
record PathGlob(String pattern) {

  boolean matches(String path) {
    // ends[i] is true if the part of the pattern read so far matches the first i characters.
    boolean[] ends = new boolean[path.length() + 1];
    ends[0] = true;
    boolean any = true;
    int position = 0;
    while (any && position < pattern.length()) {
      char symbol = pattern.charAt(position);
      int parameterEnd = symbol == '{' ? pattern.indexOf('}', position) : -1;
      if (symbol == '*') {
        matchAnyText(ends);
      } else if (parameterEnd > 0) {
        matchParameter(ends, path);
        position = parameterEnd;
      } else {
        any = matchCharacter(ends, path, symbol);
      }
      position++;
    }
    return ends[path.length()];
  }

  private static void matchAnyText(boolean[] ends) {
    for (int i = 1; i < ends.length; i++) {
      ends[i] |= ends[i - 1];
    }
  }

  private static void matchParameter(boolean[] ends, String path) {
    boolean inParameter = false;
    for (int i = 0; i < ends.length; i++) {
      boolean mayStartHere = ends[i];
      ends[i] = inParameter;
      inParameter = (inParameter || mayStartHere) && i < path.length() && path.charAt(i) != '/';
    }
  }

  /** Advances every match by one character, and returns whether any match remains. */
  private static boolean matchCharacter(boolean[] ends, String path, char symbol) {
    boolean any = false;
    for (int i = path.length(); i > 0; i--) {
      ends[i] = ends[i - 1] && path.charAt(i - 1) == symbol;
      any |= ends[i];
    }
    ends[0] = false;
    return any;
  }
}
