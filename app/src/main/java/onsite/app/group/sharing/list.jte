@param onsite.app.platform.web.PageLayout chrome
@param java.util.List<onsite.app.group.sharing.Inbox.Item> view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow teaching">
  <p class="trail"><a href="/teaching">Teaching</a></p>
  <h1>Shared with you</h1>
  @if(view.isEmpty())
  @template.platform.html.empty(title = "Nothing is shared right now", text = "A member can share any submission or mock round from its page.")
  @else
  @template.group.sharing.items(items = view)
  @endif
</div>
`)
