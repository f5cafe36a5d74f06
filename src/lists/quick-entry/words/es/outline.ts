export const outlineWords = {
  listTitles: 'la lista, la compra, compra, por comprar, faltan',
  listTitleStarts: 'lista de, lista del, compra de, compra del, compra para, compras del',
  nameHeaders:
    'articulo, articulos, producto, productos, nombre, descripcion, nombre del producto, nombre del articulo',
  shopPrepositions: 'en, del',
  departments: 'pasillo, hortalizas, lacteos, limpieza, hogar, drogueria, aseo, mascotas, otros, abarrotes',
  smallShops: `panaderia, pasteleria, bolleria, carniceria, pescaderia, fruteria, verduleria, charcuteria, polleria,
    perfumeria, drogueria`,
  staples: 'pan, leche, huevos, queso, vino',

  ingredients: 'ingredientes, necesitas, necesitaras, vas a necesitar',
  method: 'preparacion, modo de preparacion, elaboracion, instrucciones, procedimiento, pasos, paso a paso',
  step: 'paso',
  forThe: 'para el, para la, para los, para las',
  recipeParts: `crema, almibar, sofrito, adobo, aderezo, vinagreta, guarnicion, bizcocho, salsa, relleno, masa, glaseado,
    alino`,
  servingParts: 'para servir, para decorar, para acompanar',
  factLabels: `rinde, sirve, salen, rendimiento, raciones, porciones, comensales, personas, tiempo, tiempo total,
    tiempo de preparacion, tiempo de coccion, preparacion, coccion, listo en, dificultad`,
  factUnits: 'personas, persona, raciones, racion, porciones, porcion, comensales',
  factLeads: 'para, unas, unos, receta para',

  sums: 'totales, subtotales, suma',
  costs: 'coste, presupuesto, importe',
  estimates: 'costo',
  footers: 'impuestos, descuento, gastado',
  totalQualifiers: `gran, del, la, el, en, con, sin, pagado, monto, precio, carrito, cesta, cuenta, articulos, productos,
    cantidad, mensual, disponible, dolares, pesos, mxn`
}
