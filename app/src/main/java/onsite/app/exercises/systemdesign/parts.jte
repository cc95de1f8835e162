@import java.util.List
@import onsite.app.exercises.systemdesign.DiagramEditorView
@param List<DiagramEditorView.Price> prices
<details class="more" id="parts"><summary>Speeds and prices</summary>
  <table class="dense">
    <thead><tr><th scope="col">Kind</th><th scope="col">Per request</th><th scope="col">Per machine</th><th scope="col">Per month</th></tr></thead>
    <tbody>
      @for(var each : prices)
      <tr>
        <th scope="row">
          <code>${each.kind()}</code>
          <span class="muted">${each.note()}</span>
        </th>
        <td>${each.takes()}</td>
        <td>${each.serves()}</td>
        <td>${each.price()}</td>
      </tr>
      @endfor
    </tbody>
  </table>
  <p class="hint-line">
    Speeds differ from system to system, because the work does. Everyone who designs this one gets these.
    Times are averages, and the p99 is about 5 times as long.
    Except for queues and workers, a part at capacity rejects requests.
  </p>
</details>
