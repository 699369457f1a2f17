package io.actormesh.runtime.contract;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/**
 * A parser whose decimals keep their digits where no declared type selects their class. A decimal
 * is a {@code Double} if Java prints that as the same text, and otherwise a {@code BigDecimal}.
 */
final class ExactDecimalParser extends JsonParserDelegate {

  ExactDecimalParser(JsonParser parser) {
    super(parser);
  }

  private boolean isDecimal() {
    return hasToken(JsonToken.VALUE_NUMBER_FLOAT);
  }

  private boolean isDouble() throws IOException {
    String text = getText();
    double value = Double.parseDouble(text);
    // A BigDecimal has no negative zero.
    return Double.toString(value).equals(text)
        || (text.startsWith("-") && getDecimalValue().signum() == 0);
  }

  @Override
  public NumberType getNumberType() throws IOException {
    if (!isDecimal()) {
      return super.getNumberType();
    }
    return isDouble() ? NumberType.DOUBLE : NumberType.BIG_DECIMAL;
  }

  @Override
  public NumberTypeFP getNumberTypeFP() throws IOException {
    if (!isDecimal()) {
      return super.getNumberTypeFP();
    }
    return isDouble() ? NumberTypeFP.DOUBLE64 : NumberTypeFP.BIG_DECIMAL;
  }

  @Override
  public Number getNumberValue() throws IOException {
    if (!isDecimal()) {
      return super.getNumberValue();
    }
    return isDouble() ? Double.valueOf(getDoubleValue()) : getDecimalValue();
  }

  @Override
  public Object getNumberValueDeferred() throws IOException {
    return isDecimal() ? getNumberValue() : super.getNumberValueDeferred();
  }

  /**
   * Parses the text, because the delegate would convert a {@code BigDecimal} that it has cached.
   */
  @Override
  public double getDoubleValue() throws IOException {
    return isDecimal() ? Double.parseDouble(getText()) : super.getDoubleValue();
  }
}
