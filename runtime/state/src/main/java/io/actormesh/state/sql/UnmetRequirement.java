package io.actormesh.state.sql;

import java.sql.SQLException;

/** The refusal of a connection that no retry resolves. The message includes the fix. */
public final class UnmetRequirement extends SQLException {

  private static final long serialVersionUID = 1;

  public UnmetRequirement(String problem, String fix) {
    super(problem + ". " + fix, "08004");
  }

  /** Creates a refusal that replaces an exception of the driver. */
  public UnmetRequirement(String problem, String fix, SQLException driver) {
    super(problem + ". " + fix, driver.getSQLState(), driver.getErrorCode(), driver.getCause());
  }
}
