"""Issues an invoice for each planned drop."""
from common import logger, main


async def start(service):
    async def issue(event):
        gross = round(event["pence"] * 1.2)
        insert = "insert into invoices values ($1, $2) on conflict do nothing"
        await service.db.execute(insert, event["hire"], gross)
        await service.publish("invoice.issued", {**event, "gross": gross})
        logger.info("Invoice for {} issued, GBP {:.2f}", event["hire"], gross / 100)

    await service.database()
    await service.broker()
    await service.consume("invoices", issue)


main(start)
