package io.actormesh.it;

import com.microsoft.playwright.Page;
import java.util.List;

/**
 * Finds clipped, wrapped and overlapping text in the cards of the dashboard's call graph. The cards
 * have a fixed size, so they do not grow with their content.
 */
final class CardLayoutCheck {

  /**
   * A script that measures each visible text of each card. Text that is shortened with an ellipsis
   * does not count as clipped. The tolerance of half a pixel allows for rounding in a scaled graph.
   */
  private static final String SCRIPT =
      """
      () => [...document.querySelectorAll('.graph .card')].flatMap(card => {
        const problems = [];
        const measured = [];
        const exceeds = (a, b) => a > b + 0.5;
        const walker = document.createTreeWalker(card, NodeFilter.SHOW_TEXT);
        while (walker.nextNode()) {
          const text = walker.currentNode.data.trim();
          const parent = walker.currentNode.parentElement;
          if (!text || parent.closest('.hidden') || !parent.checkVisibility()) continue;
          const range = document.createRange();
          range.selectNode(walker.currentNode);
          let { left, right, top, bottom } = range.getBoundingClientRect();
          if ([...range.getClientRects()].some(line => exceeds(line.top, top))) {
            problems.push(`"${text}" wraps`);
          }
          if (getComputedStyle(parent).textOverflow === 'ellipsis') {
            right = Math.min(right, parent.getBoundingClientRect().right);
          }
          for (let element = parent; card.contains(element); element = element.parentElement) {
            const box = element.getBoundingClientRect();
            if (exceeds(box.left, left) || exceeds(right, box.right)
                || exceeds(box.top, top) || exceeds(bottom, box.bottom)) {
              problems.push(`"${text}" is clipped`);
              break;
            }
          }
          for (const other of measured) {
            if (exceeds(right, other.left) && exceeds(other.right, left)
                && exceeds(bottom, other.top) && exceeds(other.bottom, top)) {
              problems.push(`"${text}" overlaps "${other.text}"`);
            }
          }
          measured.push({ text, left, right, top, bottom });
        }
        if (card.scrollHeight > card.clientHeight) problems.push('the content is taller than the card');
        return problems.map(problem => `${card.firstChild.textContent}: ${problem}`);
      })
      """;

  private CardLayoutCheck() {}

  /** Returns the layout problems in the current state of the page, each with its card's name. */
  @SuppressWarnings("unchecked") // The script returns a list of strings.
  static List<String> problems(Page page) {
    return (List<String>) page.evaluate(SCRIPT);
  }
}
