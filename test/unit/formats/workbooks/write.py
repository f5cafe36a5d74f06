"""Writes this folder's workbooks. Needs XlsxWriter and openpyxl; run it in this folder."""
import datetime

import openpyxl
import xlsxwriter
from openpyxl.chart import BarChart, Reference

EUROS = '#,##0.00\\ [$€-816]'
ROWS = [
    ['Item', 'Quantity', 'Price', 'Note'],
    ['ham', (500, '0 "g"'), (4.5, EUROS), 'M&S 🐷'],
    ['flour', (1500, '#,##0 "g"'), (1.3674, EUROS), (datetime.date(2026, 2, 1), 'dd/mm/yyyy')],
]
CELLS = [
    (row, column, *(cell if isinstance(cell, tuple) else (cell, 'General')))
    for row, cells in enumerate(ROWS)
    for column, cell in enumerate(cells)
]

with xlsxwriter.Workbook('xlsxwriter.xlsx', {'date_1904': True}) as book:
    chart = book.add_chart({'type': 'bar'})
    chart.add_series({'values': '=Home!$C$2:$C$3'})
    book.add_chartsheet().set_chart(chart)
    sheet = book.add_worksheet('Home')
    for row, column, value, code in CELLS:
        sheet.write(row, column, value, book.add_format({'num_format': code}))
    sheet.write_formula('C3', '=1.29*1.06', book.add_format({'num_format': EUROS}), 1.3674)
    sheet.write_rich_string('A3', 'fl', book.add_format({'bold': True}), 'our')

book = openpyxl.Workbook()
book.active.title = 'Home'
for row, column, value, code in CELLS:
    book.active.cell(row + 1, column + 1, value).number_format = code
chart = BarChart()
chart.add_data(Reference(book.active, 3, 2, 3, 3))
book.create_chartsheet().add_chart(chart)
book.save('openpyxl.xlsx')
