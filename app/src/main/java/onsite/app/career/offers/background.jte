@import java.util.List
@import onsite.app.career.offers.MarketPayTable
@param MarketPayTable table
@if(!table.senior().isEmpty())
@template.platform.html.fold(title = "Senior pay, part by part", id = "senior", content = @`
<div class="inside">
  <div class="table-frame" tabindex="0" role="group" aria-label="Senior pay by company"><table class="dense">
    <thead><tr><th scope="col">Company</th>@for(String part : List.of("Base", "Bonus", "Stock per year", "Total"))<th scope="col" class="number">${part}</th>@endfor</tr></thead>
    <tbody>@for(var company : table.senior())<tr><th scope="row"><b>${company.name()}</b></th>@for(String cell : company.cells())<td class="number">${cell}</td>@endfor</tr>@endfor</tbody>
  </table></div>
  <p class="hint-line">Ballpark only: US numbers from a ${String.valueOf(table.year())} interview guide, which we couldn't confirm. Each total is the sum of the parts it lists.</p>
</div>`)
@endif
@template.career.offers.sourced(title = "How the stock vests", id = "vesting", notes = table.vesting())
@template.career.offers.sourced(title = "What startups offer", id = "startups", notes = table.startups())
