@param onsite.app.exercises.systemdesign.DesignRoomView view
<div class="extras">
  @template.exercises.systemdesign.parts(prices = view.board().prices())
  <details class="more">
    <summary>Your design as text</summary>
    <form method="post" action="${view.address()}/draw" id="text-form" class="stack">
      <textarea id="drawing" name="text" class="code" rows="12" wrap="off" spellcheck="false" autocomplete="off"
          aria-label="Your design as text"
          placeholder="entry: web&#10;components:&#10;  web: {kind: service, machines: 2}">${view.now().board()}</textarea>
      <p class="hint-line">
        Kinds of request: ${String.join(", ", view.board().kinds())}.
        <button class="small without-script">Draw it</button>
      </p>
    </form>
    @template.exercises.systemdesign.format(sketch = true)
  </details>
</div>
