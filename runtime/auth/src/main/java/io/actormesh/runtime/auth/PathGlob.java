package io.actormesh.runtime.auth;

import java.util.regex.Pattern;

/**
 * A pattern for request paths, in which {@code *} matches any text and {@code {name}} matches
 * non-empty text without a slash. Clients choose the path, so matching does not backtrack: it takes
 * time proportional to the length of the path times the length of the pattern.
 */
record PathGlob(String pattern) {

  private static final char END = 0;
  private static final char PARAMETER_START = 1;
  private static final char PARAMETER_REST = 2;

  private static final Pattern PARAMETER = Pattern.compile("\\{[^}]*}");
  private static final Pattern REST = Pattern.compile("/\\{\\*[^}]*}");

  /**
   * Returns a path that another glob matches only if it matches all paths of the given glob. Only a
   * wildcard or a parameter matches a control character, and only a wildcard matches it together
   * with a slash.
   */
  static String sample(String glob) {
    return PARAMETER.matcher(glob).replaceAll("" + PARAMETER_START).replace("*", END + "/" + END);
  }

  /** Returns the text before the first wildcard or parameter of a glob. */
  static String literalPrefix(String glob) {
    int end = 0;
    while (end < glob.length() && glob.charAt(end) != '*' && glob.charAt(end) != '{') {
      end++;
    }
    return glob.substring(0, end);
  }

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

  /** Returns whether some path matches both this pattern and a route's template. */
  boolean overlaps(String template) {
    String own = expand(pattern);
    String other = expand(template);
    // reached[i][j] is true if one text matches the first i and the first j symbols of the
    // patterns.
    boolean[][] reached = new boolean[own.length() + 1][other.length() + 1];
    reached[0][0] = true;
    for (int i = 0; i < own.length(); i++) {
      for (int j = 0; j < other.length(); j++) {
        if (reached[i][j]) {
          char a = own.charAt(i);
          char b = other.charAt(j);
          reached[i + 1][j] |= repeats(a);
          reached[i][j + 1] |= repeats(b);
          reached[repeats(a) ? i : i + 1][repeats(b) ? j : j + 1] |= covers(a, b) || covers(b, a);
        }
      }
    }
    return reached[own.length()][other.length()];
  }

  /**
   * Replaces each parameter with one symbol for its first character and one for the others, and the
   * rest of a path with a wildcard. Marks the end.
   */
  private static String expand(String text) {
    if (text.indexOf('{') < 0) {
      return text + END;
    }
    return PARAMETER
            .matcher(REST.matcher(text).replaceAll("*"))
            .replaceAll("" + PARAMETER_START + PARAMETER_REST)
        + END;
  }

  private static boolean repeats(char symbol) {
    return symbol == '*' || symbol == PARAMETER_REST;
  }

  private static boolean covers(char symbol, char other) {
    return switch (symbol) {
      case '*' -> other != END;
      case PARAMETER_START, PARAMETER_REST -> other != END && other != '/';
      default -> symbol == other;
    };
  }
}
