@import onsite.systemdesign.session.DesignDiscussion
@param onsite.app.exercises.systemdesign.DesignRoomView view
<form method="post" action="${view.address()}/note" class="stack" autocomplete="off">
  <div class="field">
    <label for="api">API</label>
    <p class="hint-line" id="api-hint">${DesignDiscussion.API_QUESTION}</p>
    <textarea id="api" name="api" class="code" rows="4" spellcheck="false" aria-describedby="api-hint" data-drafted
        placeholder="GET /items?after=ID returns …">${view.now().written("api")}</textarea>
    @template.platform.web.draft(draft = view.draft("api"), of = "api", noun = "API")
  </div>
  <div class="field">
    <label for="data">Tables and keys</label>
    <p class="hint-line" id="data-hint">${DesignDiscussion.DATA_QUESTION}</p>
    <textarea id="data" name="data" class="code" rows="4" spellcheck="false" aria-describedby="data-hint" data-drafted
        placeholder="items (id, owner, created), primary key …">${view.now().written("data")}</textarea>
    @template.platform.web.draft(draft = view.draft("data"), of = "data", noun = "schema")
  </div>
  <div class="row without-script"><button class="small">Save</button></div>
</form>
