package io.actormesh.manual;

import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewQuery;
import java.time.Instant;
import java.util.List;

/** The list page of docs/how-to/views.md. */
final class ViewsSnippets {
  record Article(List<String> tags, Instant createdAt) {}

  List<?> page(ViewClient<Article> articles, Instant since) {
    ViewQuery<Article> tea = articles.whereContains("tags", "tea").whereAtLeast("createdAt", since);
    var page = tea.orderByDescending("createdAt").offset(40).page(20);
    var total = tea.count();
    var tags = articles.distinct("tags", String.class, 100);
    return List.of(page, total, tags);
  }
}
