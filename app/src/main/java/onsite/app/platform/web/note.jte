@import onsite.app.platform.html.Icons
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.html.NotePanel note
<section class="own-note" aria-label="Your star and note">
  <form method="post" action="${note.address()}/star" id="star" data-parts="star" data-focus="star-button">
    <button class="plain small" id="star-button" name="starred" value="${note.starred() ? "no" : "yes"}"
        aria-pressed="${String.valueOf(note.starred())}">${Icons.of("star")}Star</button>
  </form>
  <div id="own-note">
    @if(!note.markdown().isEmpty())
    <b>Your note</b>
    <div class="prose">${note.html()}</div>
    @endif
    <details class="more">
      <summary id="edit-note">${note.markdown().isEmpty() ? "Add a note" : "Edit your note"}</summary>
      <form method="post" action="${note.address()}" class="stack" id="note-form" autocomplete="off"
          data-parts="own-note" data-focus="edit-note">
        <input type="hidden" name="seen" value="${note.version()}">
        <textarea id="note-text" name="markdown" rows="5" aria-label="Your note, in Markdown"
            placeholder="What do you want to remember next time? You can use Markdown.">${note.markdown()}</textarea>
        @template.platform.web.form-draft(chrome = chrome, name = note.draft(), form = "note-form", noun = "note")
        <div class="row">
          <button>Save note</button>
          <a href="/lists#notes">All your notes</a>
          @if(!note.delete().isEmpty())<a href="${note.delete()}">Delete this note</a>@endif
        </div>
      </form>
    </details>
  </div>
</section>
