@import onsite.app.group.sharing.SharedWorkView
@import onsite.app.platform.store.erasure.Erasable
@import onsite.app.platform.web.TrashLink
@param SharedWorkView view
@param java.util.List<SharedWorkView.Posted> comments
@for(var posted : comments)
@template.platform.html.line-comment(
    id = "comment-" + posted.id(),
    heading = posted.comment().author(),
    note = posted.at().words(),
    text = posted.comment().text(),
    more = @`
      @if(view.isOwn())
      <p><a href="${TrashLink.delete(Erasable.Type.COMMENT, posted.entry())}">Delete…</a></p>
      @elseif(posted.comment().authorId().equals(view.reader().id()))
      <form method="post" action="/teaching/comments/${posted.id()}/delete">
        <button class="link" name="back" value="${view.address()}">Delete for everyone who got it</button>
      </form>
      @endif`)
@endfor
